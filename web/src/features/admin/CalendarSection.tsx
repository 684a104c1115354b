import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button } from "antd";
import { useState } from "react";
import { api } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { CalendarYear, YearTable } from "../../api/types";
import { useCalendars } from "../../app/now";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import { spansOf } from "../../lib/dates";
import { recomputeDeadlines } from "./calendarApi";
import { type Choice, DeadlineChanges } from "./DeadlineChanges";
import { YearEditor } from "./YearEditor";
import { emptyYear } from "./yearTable";

/** Lists and edits the years of the working-day calendar. Deadlines in a year that is not loaded are provisional. */
export function CalendarSection() {
  const query = useCalendars();
  const client = useQueryClient();
  const [editing, setEditing] = useState<{ start: YearTable; revision?: number }>();
  const refresh = async () => {
    setEditing(undefined);
    await client.invalidateQueries({ queryKey: keys.calendars });
    await client.invalidateQueries({ queryKey: ["case"] });
  };
  if (editing) {
    return <YearEditor {...editing} onDone={refresh} onCancel={() => setEditing(undefined)} />;
  }
  return (
    <>
      <Differing onDone={refresh} />
      <Loaded query={query} rows={4}>
        {(c) => (
          <>
            <ul className="years">
              {withNext(c.years).map((y) => (
                <Year key={y.year} of={y} onEdit={() => setEditing({ start: tableOf(y), revision: c.revision })} />
              ))}
            </ul>
            <p className="muted admin-note">现行日历版本：{c.version}</p>
          </>
        )}
      </Loaded>
    </>
  );
}

/** Lists the deadlines that were computed with an earlier calendar, and offers to recompute them. */
function Differing({ onDone }: { onDone: () => Promise<void> }) {
  const { message } = App.useApp();
  const [choice, setChoice] = useState<Choice>({ cases: [], reason: "" });
  const query = useRead([...keys.calendars, "changes"], () => api.GET("/api/v1/calendars/changes"));
  const order = useMutation({
    mutationFn: () => recomputeDeadlines(choice),
    onSuccess: async (said) => {
      message.success(said);
      setChoice({ cases: [], reason: "" });
      await onDone();
    },
  });
  if (!query.data || query.data.total === 0) {
    return null;
  }
  return (
    <section className="differing stack" aria-labelledby="differing">
      <h2 id="differing">与现行日历不一致的期限</h2>
      <DeadlineChanges changes={query.data.deadlines} total={query.data.total} choice={choice} onChoose={setChoice} />
      {order.error && <Alert type="warning" showIcon title={errorMessage(order.error)} />}
      <Button
        type="primary"
        className="differing-go"
        disabled={choice.cases.length === 0 || !choice.reason.trim()}
        loading={order.isPending}
        onClick={() => order.mutate()}
      >
        重算选定的期限
      </Button>
    </section>
  );
}

/** Newest first, with the year after the last one, whose deadlines are provisional until it is loaded. */
function withNext(years: CalendarYear[]): CalendarYear[] {
  const last = Math.max(...years.map((y) => y.year));
  const next = Number.isFinite(last) ? [{ year: last + 1, loaded: false, off: [], work: [] }] : [];
  return [...years, ...next].sort((a, b) => b.year - a.year);
}

/** A year as it is corrected: the server gives the correction its own version. */
function tableOf(y: CalendarYear): YearTable {
  return { ...emptyYear(y.year), source: y.source ?? "", off: y.off, work: y.work, holidays: y.holidays ?? [] };
}

function Year({ of: y, onEdit }: { of: CalendarYear; onEdit: () => void }) {
  return (
    <li className="year">
      <div className="year-head">
        <h3 className="num">
          {y.year}年{" "}
          <span className={`tag ${y.loaded ? "tag-accent" : "tag-yellow"}`}>
            {y.loaded ? "已载入" : "尚未载入，相关期限暂定"}
          </span>
        </h3>
        <Button type={y.loaded ? "default" : "primary"} onClick={onEdit}>
          {y.loaded ? `更正 ${y.year} 年` : `载入 ${y.year} 年`}
        </Button>
      </div>
      {y.problem && <Alert type="warning" showIcon title={`${y.problem}。请更正。`} />}
      {y.loaded ? (
        <>
          <p className="muted">
            来源：{y.source || "未注明"} · 版本 {y.version || "未注明"}
          </p>
          <p>
            放假 {y.off.length} 天{y.off.length > 0 ? `：${spansOf(y.off, String(y.year)).join("、")}` : ""}
          </p>
          <p>
            补班 {y.work.length} 天{y.work.length > 0 ? `：${spansOf(y.work, String(y.year)).join("、")}` : ""}
          </p>
        </>
      ) : (
        <p className="muted">涉及该年度的期限暂按周一至周五为工作日计算，并标明「暂定」；载入后自动重新计算。</p>
      )}
    </li>
  );
}
