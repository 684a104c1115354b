import { DownloadOutlined } from "@ant-design/icons";
import { Button, Select } from "antd";
import dayjs from "dayjs";
import type { Performance } from "../../api/types";
import { useToday } from "../../app/now";
import { Columns } from "../../components/Columns";
import { EmptyState, Loaded } from "../../components/Loaded";
import { UnitSelect } from "../../components/UnitSelect";
import { useFilters } from "../../components/useFilters";
import { longDay } from "../../lib/dates";
import { compact } from "../../lib/filters";
import { useProcedures } from "../launch/api";
import { type ReportFilter, usePerformance, workbookLink } from "./api";
import { Folded } from "./Folded";
import { isPeriod, quarters, recentMonths, summary } from "./figures";
import { StageMap } from "./StageMap";
import { MonthTable, StageTable, UnitTable, WaitTable } from "./Tables";
import "./reports.css";

/** How long do the stages take, and where does it take too long? */
export function Component() {
  const [search, set] = useFilters();
  const today = useToday();
  const quarter = quarters(today)[0] ?? { from: today, to: today };
  const [from, to] = [search.get("from"), search.get("to")];
  const chosen = isPeriod(from, to);
  const filter: ReportFilter = {
    from: chosen && from ? from : quarter.from,
    to: chosen && to ? to : quarter.to,
    ...compact({ kind: search.get("kind") ?? undefined, unit: search.get("unit") ?? undefined }),
  };
  const report = usePerformance(filter);
  return (
    <div className="page">
      <div className="page-head">
        <div className="grow">
          <h1>效能报表</h1>
          <p className="muted">
            {longDay(filter.from)}至{longDay(filter.to)}，各环节、各单位用了多少个工作日。不排名，不含个人。
          </p>
        </div>
        <Button icon={<DownloadOutlined aria-hidden />} href={workbookLink(filter)} download>
          导出 Excel
        </Button>
      </div>
      <Filters filter={filter} today={today} set={set} />
      <Loaded query={report} rows={8}>
        {(r) => <Report of={r} set={set} />}
      </Loaded>
    </div>
  );
}

interface FiltersProps {
  filter: ReportFilter;
  today: string;
  set: (changes: Record<string, string | undefined>) => void;
}

function Filters({ filter, today, set }: FiltersProps) {
  const kinds = useProcedures();
  const groups = [
    { label: "季度", options: quarters(today) },
    { label: "月", options: recentMonths(today) },
  ];
  const value = `${filter.from}/${filter.to}`;
  const options = groups.map((g) => ({
    label: g.label,
    options: g.options.map((p) => ({ value: `${p.from}/${p.to}`, label: p.title })),
  }));
  const known = options.some((g) => g.options.some((o) => o.value === value));
  const other = { label: "其他", options: [{ value, label: `${filter.from} 至 ${filter.to}` }] };
  return (
    <search className="filters" aria-label="筛选报表">
      <Select
        aria-label="期间"
        value={value}
        onChange={(v) => {
          const [from, to] = v.split("/");
          set({ from, to });
        }}
        style={{ width: 200 }}
        options={known ? options : [...options, other]}
      />
      <Select
        aria-label="事项"
        value={filter.kind ?? ""}
        onChange={(kind) => set({ kind: kind || undefined })}
        style={{ width: 170 }}
        options={[
          { value: "", label: "全部事项" },
          ...(kinds.data ?? []).map((k) => ({ value: k.kind, label: k.name })),
        ]}
      />
      <UnitSelect
        label="单位（含下级）"
        placeholder="全部单位"
        value={filter.unit}
        onChange={(unit) => set({ unit })}
        width={200}
      />
    </search>
  );
}

function Report({ of: r, set }: { of: Performance; set: FiltersProps["set"] }) {
  const overdue = r.units.reduce((n, u) => n + u.overdue_now, 0);
  return (
    <>
      <p className="sentence-large" role="status">
        {summary(r.figures, r.cases, overdue)}
      </p>
      {r.kinds.length === 0 && (
        <div className="panel">
          <EmptyState
            title="这段时间没有办结的待办"
            hint="这里列出期内办结的待办用了多少个工作日，按环节和单位。换一个期间、事项或单位。"
          />
        </div>
      )}
      {r.months.some((m) => m.figures.count > 0) && (
        <section className="panel report-kind" aria-labelledby="report-months">
          <h2 id="report-months">按月</h2>
          <div className="panel-pad">
            <Columns
              title="每月办理多少次"
              unit="次"
              of={r.months.map(({ month, figures }) => ({
                key: month,
                label: `${Number(month.slice(5))}月`,
                all: figures.count,
                late: figures.late,
              }))}
              chosen={r.to.startsWith(r.from.slice(0, 7)) ? r.from.slice(0, 7) : undefined}
              onChoose={(month) => set({ from: `${month}-01`, to: dayjs(month).endOf("month").format("YYYY-MM-DD") })}
            />
          </div>
          <MonthTable rows={r.months} />
        </section>
      )}
      {r.kinds.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-kinds">
          <h2 id="report-kinds">各事项</h2>
          {r.kinds.map((k, i) => (
            <Folded
              key={`${k.kind}/${k === r.kinds[0]}`}
              open={i === 0}
              summary={
                <>
                  {k.name}{" "}
                  <span className="count">
                    办理 {k.figures.count} 次，涉及 {k.cases} 件办件
                    {k.figures.late > 0 && `，超期 ${k.figures.late} 次`}
                  </span>
                </>
              }
            >
              <StageMap of={k} />
              <StageTable of={k} />
            </Folded>
          ))}
        </section>
      )}
      {r.units.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-units">
          <h2 id="report-units">各单位</h2>
          <UnitTable rows={r.units} />
        </section>
      )}
      <section className="panel report-kind" aria-labelledby="report-waits">
        <h2 id="report-waits">等待外部</h2>
        <WaitTable rows={r.waits} />
      </section>
      <Notes />
    </>
  );
}

/** The workbook says the same. */
function Notes() {
  return (
    <section className="panel panel-pad report-notes" aria-labelledby="report-notes">
      <h2 id="report-notes">怎么算的</h2>
      <ul>
        <li>时长按工作日计：收到当日不计，办结当日计入，收到当日就办结的写「当日」；暂停计时的工作日不计。</li>
        <li>
          办理按次计：只计期内办结（含逾期未反馈）的待办，一家办一次算一次，一件办件可以有许多次；转办的计在最后办理的单位；撤销、终止而没有答复的不计。
        </li>
        <li>中位数和九成以内是实际发生过的时长：至少 50%、90% 的办理不超过它。次数少时只反映个别几次。</li>
        <li>超期占比以有期限的为分母，百分数舍去小数。黄牌、红牌按每次得过的最重的一张计。</li>
        <li>环节图的颜色是中位数占该环节现行期限的比例；合并计时的环节与别的环节合用一个期限，比例只作参考。</li>
        <li>单位按编制次序排列，不按快慢排名。「此刻超期未办」是打开页面时的在办件，不限期间和事项。</li>
      </ul>
    </section>
  );
}
