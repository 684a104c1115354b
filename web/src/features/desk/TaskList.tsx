import { useCallback, useEffect, useMemo, useState } from "react";
import { usePreparations } from "../../api/preparations";
import type { Counts, TaskRow } from "../../api/types";
import { requiredTasks } from "../../app/firstPage";
import { useToday } from "../../app/now";
import { Slot } from "../../app/Slot";
import { EmptyState, Failure, Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { useFilters } from "../../components/useFilters";
import { AnswerMany } from "./AnswerMany";
import { type TaskFilter, useDuties, useTasks } from "./api";
import { Decide } from "./Decide";
import { DutyItem } from "./DutyItem";
import { describeTotal, filterDuties, isDuty, isLastOnDesk, mergeRows } from "./duties";
import { TaskItem } from "./TaskItem";
import { alike, canAnswer, canTick } from "./tasks";
import { useRowKeys } from "./useRowKeys";

/** How many rows are loaded unasked once a task is ticked. */
const mostRowsToTick = 500;

/** The user's list of tasks and other owed work. Several tasks can be ticked and answered together. */
export function TaskList({ filter, counts }: { filter: TaskFilter; counts: Counts }) {
  const pages = useTasks(filter);
  const [search, set] = useFilters();
  const [ticked, setTicked] = useState<TaskRow[]>([]);
  const rows = pages.data ?? [];
  const duties = useDuties(filter.box);
  const today = useToday();
  const shown = mergeRows(rows, filterDuties(duties.data ?? [], filter, today), filter.sort);
  const prepared = usePreparations().data?.items.filter((p) => !p.own && p.state === "waiting");
  const chosen = useMemo(
    () => rows.filter((r) => canTick(r) && ticked.some((t) => t.task.id === r.task.id)),
    [rows, ticked],
  );
  // 全选 must also reach the tasks on later pages.
  const { fetchNextPage } = pages;
  const isIdle = !pages.isFetching && !pages.isError;
  const loadsMore = ticked.length > 0 && pages.hasNextPage && isIdle && rows.length < mostRowsToTick;
  useEffect(() => {
    if (loadsMore) {
      void fetchNextPage();
    }
  }, [loadsMore, fetchNextPage]);
  // Changing the filter clears the ticks, so that a hidden row is not answered unseen.
  const listed = JSON.stringify(filter);
  const [tickedIn, setTickedIn] = useState(listed);
  if (tickedIn !== listed) {
    setTickedIn(listed);
    setTicked([]);
  }
  const decide = useCallback((task: string) => set({ task }), [set]);
  const tick = useCallback(
    (row: TaskRow, on: boolean) =>
      setTicked((old) => (on ? [...old, row] : old.filter((r) => r.task.id !== row.task.id))),
    [],
  );
  const list = useRowKeys();
  const whole = Object.values(filter).filter(Boolean).length === 1; // the box alone
  const first = chosen[0];
  const deciding = search.get("task") ?? undefined;
  // The task in the drawer counts even if it is optional, because the drawer says how many others are left.
  const required = requiredTasks(counts) + Number(rows.some((r) => r.task.id === deciding && r.task.optional));
  return (
    <>
      {duties.error && <Failure error={duties.error} onRetry={() => duties.refetch()} />}
      <Loaded query={pages} rows={8}>
        {() =>
          shown.length === 0 ? (
            duties.isSuccess && <Nothing filter={filter} />
          ) : (
            <>
              <ul className="tasks" ref={list}>
                {shown.map((row) =>
                  isDuty(row) ? (
                    <DutyItem key={row.id} duty={row} />
                  ) : (
                    <TaskItem
                      key={row.task.id}
                      row={row}
                      preparedBy={prepared?.find((p) => p.task === row.task.id)?.by_name}
                      onDecide={decide}
                      ticked={canTick(row) ? chosen.includes(row) : undefined}
                      onTick={tick}
                    />
                  ),
                )}
              </ul>
              <LoadMore pages={pages} total={describeTotal(shown, filter.box)} />
              <Slot name="dutyForms" props={{ duties: shown.filter(isDuty) }} />
            </>
          )
        }
      </Loaded>
      <AnswerMany
        ticked={ticked}
        chosen={chosen}
        ofStage={rows.filter((r) => first && alike(r, first) && shown.includes(r))}
        onChoose={setTicked}
      />
      {filter.box !== "done" && (
        <Decide
          rows={rows}
          total={whole && filter.box === "todo" ? required : rows.filter(canAnswer).length}
          isLast={isLastOnDesk(counts, duties.data ?? [])}
          task={deciding}
          onTask={(task) => set({ task })}
        />
      )}
    </>
  );
}

function Nothing({ filter }: { filter: TaskFilter }) {
  if (filter.text) {
    return <EmptyState title={`未找到「${filter.text}」`} hint="请更换关键字，或在「办件」中按单位、状态查找。" />;
  }
  if (filter.due || filter.kind) {
    return (
      <EmptyState
        title="暂无符合条件的待办"
        hint={filter.due ? "再次点击上方的数字即可取消筛选。" : "可将「事项」改为全部事项。"}
      />
    );
  }
  const texts = {
    todo: ["暂无待您办理的办件", "流转至本岗位的待办将在此列出，最近到期的排在最前。"],
    done: ["暂无已办记录", "您已办理的待办将保留在此，可随时查看办理意见。"],
    overdue: [
      "暂无超期的待办",
      "此处列出本单位、下级单位和您发起的办件中，因他人未办而超期的办件。您自己的超期待办请在「待办」中按「红牌」筛选。",
    ],
  } as const;
  const [title, hint] = texts[filter.box];
  return <EmptyState title={title} hint={hint} />;
}
