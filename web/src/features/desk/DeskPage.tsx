import { Select, Tabs } from "antd";
import { useProcedures } from "../../api/procedures";
import { requiredTasks } from "../../app/firstPage";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { useCounts } from "../../app/TopBar";
import { TextFilter } from "../../components/Filters";
import { LinkButton } from "../../components/LinkButton";
import { useFilters } from "../../components/useFilters";
import { useIsNarrow } from "../../components/useIsNarrow";
import { longDay } from "../../lib/dates";
import { oneOf } from "../../lib/filters";
import { useDuties, useTasks } from "./api";
import { CopyList } from "./CopyList";
import { DueCounts } from "./DueCounts";
import { addDuties } from "./duties";
import { Preparations } from "./Preparations";
import { StartedList } from "./StartedList";
import { TaskList } from "./TaskList";
import "./desk.css";

const tabs = ["todo", "done", "started", "copies", "overdue"] as const;
const dues = ["today", "yellow", "red"] as const;
const sorts = ["due", "opened"] as const;

/** Duties become late only at midnight, so their number needs no frequent polling. */
const lateCountInterval = 600_000;

/** Counts the rows of the boxes. It reads the tasks of a box only if some of them may have no row. */
function useRowCounts(today: string) {
  const me = useMe();
  const counts = useCounts().data ?? me.counts;
  const own = useDuties("todo").data ?? [];
  const late = useDuties("overdue", lateCountInterval).data ?? [];
  const replacesTask = own.some((duty) => duty.task || duty.tasks);
  const lateOfOthers = counts.overdue_of_others ?? 0;
  const mayRepeat = lateOfOthers > 0 && lateOfOthers + late.length > 1;
  const ownTasks = useTasks({ box: "todo" }, replacesTask).data ?? [];
  const lateTasks = useTasks({ box: "overdue" }, mayRepeat).data ?? [];
  return addDuties(
    counts,
    { tasks: ownTasks, duties: own },
    { tasks: mayRepeat ? lateTasks : [], duties: late },
    today,
  );
}

/**
 * The desk, which is the user's work list. It shows tasks, other work that is owed (duties), the cases that the user
 * has filed, and those that were copied to the user.
 */
export function Component() {
  const me = useMe();
  const today = useToday();
  const isNarrow = useIsNarrow();
  const counts = useRowCounts(today);
  const [search, set] = useFilters();
  const tab = oneOf(search.get("tab"), tabs) ?? "todo";
  const due = oneOf(search.get("due"), dues);
  const text = search.get("text") ?? undefined;
  const kind = search.get("kind") ?? undefined;
  const sort = oneOf(search.get("sort"), sorts);
  const tasks = tab === "todo" || tab === "done" || tab === "overdue";

  const label = (name: string, n?: number) => (
    <span>
      {name}
      {n ? <span className="count num"> {n}</span> : null}
    </span>
  );
  return (
    <div className="page desk-page">
      <div className="page-head desk-head">
        <h1>工作台</h1>
        <p className="muted grow">{longDay(today)}</p>
        <DueCounts
          counts={counts}
          chosen={tab === "todo" ? due : undefined}
          onChoose={(d) => set({ tab: undefined, due: d })}
        />
        {me.menu.includes("meeting") && <LinkButton to="/meeting">联席会议</LinkButton>}
        {isNarrow && me.menu.includes("launch") && <LinkButton to="/launch">发起事项</LinkButton>}
      </div>
      <div className="panel desk">
        <search className="only-wide desk-filters" aria-label="筛选工作台">
          {tasks && <KindSelect value={kind} onChange={(k) => set({ kind: k })} />}
          {tasks && tab !== "done" && (
            <Select
              aria-label="排序"
              variant="borderless"
              value={sort ?? "due"}
              onChange={(s) => set({ sort: s === "due" ? undefined : s })}
              popupMatchSelectWidth={false}
              options={[
                { value: "due", label: "按到期时间排序" },
                { value: "opened", label: "按接收时间排序" },
              ]}
            />
          )}
          <TextFilter placeholder="输入关键字" label="在工作台查找" width={170} />
        </search>
        <Tabs
          activeKey={tab}
          onChange={(key) =>
            set({ tab: key === "todo" ? undefined : key, due: undefined, unread: undefined, task: undefined })
          }
          items={[
            {
              key: "todo",
              label: label("待办", requiredTasks(counts)),
              children: <TaskList filter={{ box: "todo", due, text, kind, sort }} counts={counts} />,
            },
            {
              key: "done",
              label: label("已办", counts.done),
              children: <TaskList filter={{ box: "done", text, kind }} counts={counts} />,
            },
            { key: "started", label: label("我发起的", counts.started), children: <StartedList text={text} /> },
            {
              key: "copies",
              label: label("抄送", counts.copied),
              children: (
                <CopyList
                  unread={search.get("unread") === "1"}
                  onUnread={(on) => set({ unread: on ? "1" : undefined })}
                />
              ),
            },
            {
              key: "overdue",
              label: label("他人超期", counts.overdue),
              children: <TaskList filter={{ box: "overdue", text, kind, sort }} counts={counts} />,
            },
          ].map((item) => ({ ...item, destroyOnHidden: true }))}
        />
      </div>
      <Preparations />
    </div>
  );
}

/** Chooses one procedure, searchable by name. */
function KindSelect({ value, onChange }: { value?: string; onChange: (kind?: string) => void }) {
  const procedures = useProcedures();
  return (
    <Select
      aria-label="事项"
      allowClear
      showSearch={{ optionFilterProp: "label" }}
      variant="borderless"
      placeholder="全部事项"
      value={value}
      onChange={onChange}
      style={{ width: 130 }}
      popupMatchSelectWidth={false}
      options={procedures.data?.map((p) => ({ value: p.kind, label: p.name }))}
    />
  );
}
