import { Button } from "antd";
import { useState } from "react";
import type { Deadline } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { DueTag } from "../../components/Tags";
import { moment, shortDay } from "../../lib/dates";
import { tags, units } from "../../lib/names";
import { useLedger } from "./api";
import { LedgerTable } from "./LedgerTable";
import "./clocks.css";

const order: Record<string, number> = { running: 0, paused: 1, stopped: 2 };

/**
 * Lists the deadlines of a case, the running ones first. The day-by-day calculation (ledger) of the first is expanded.
 */
export function Clocks({ number, of }: { number: string; of: Deadline[] }) {
  const sorted = [...of].sort(
    (a, b) =>
      (order[a.state] ?? 3) - (order[b.state] ?? 3) || (a.deadline.due ?? "").localeCompare(b.deadline.due ?? ""),
  );
  return (
    <ul>
      {sorted.map((d, i) => (
        <Clock key={d.clock} of={d} number={number} first={i === 0} />
      ))}
    </ul>
  );
}

/** Shows one deadline with its period, its legal basis and its day-by-day calculation. */
function Clock({ of: d, number, first }: { of: Deadline; number: string; first: boolean }) {
  const [open, setOpen] = useState(first);
  const ledger = useLedger(number, d.clock, open);
  const { period } = d.deadline.rule;
  const paused = (d.deadline.pauses ?? []).find((p) => !p.to);
  return (
    <li className="clock">
      <div className="clock-head">
        <div>
          <h3>
            {d.title} <span className={`tag ${d.state === "running" ? "tag-accent" : "tag-grey"}`}>{d.state_name}</span>
          </h3>
          <p className="muted">
            自 {moment(d.deadline.anchor)} 起{" "}
            {period.n > 0
              ? `${period.n} ${units[period.unit] ?? period.unit}${d.deadline.rule.direction === "before" ? "前" : "内"}`
              : "至指定日期"}
          </p>
          <p className="muted">
            {d.basis.text.startsWith("系统默认")
              ? d.basis.text
              : `依据：${d.basis.text}${tags[d.basis.tag] ? `（${tags[d.basis.tag]}）` : ""}`}
          </p>
          {d.missed && <p>曾超期：{shortDay(d.missed.day)}到期时未完成</p>}
          {d.state === "paused" && (
            <p>
              自 {moment(paused?.from)} 起暂停：{paused?.ground}
              {d.wait_for ? `，等待 ${d.wait_for}` : ""}
              {d.deadline.remaining ? `，恢复后剩余 ${d.deadline.remaining} ${units[period.unit] ?? ""}` : ""}
            </p>
          )}
          {(d.deadline.pauses ?? [])
            .filter((p) => p !== paused)
            .map((p) => (
              <p className="muted" key={p.from}>
                {moment(p.from)} 至 {moment(p.to)} 暂停：{p.ground}
              </p>
            ))}
        </div>
        <div className="clock-due">
          {d.state === "stopped" ? (
            <span className="muted">
              {d.stopped ? `${moment(d.stopped)} 停止` : "已停止"}
              {d.deadline.day ? (
                <>
                  <br />
                  原定 {shortDay(d.deadline.day)}
                </>
              ) : null}
            </span>
          ) : (
            <DueTag day={d.deadline.day} left={d.left} paused={d.state === "paused"} />
          )}
          <Button size="small" aria-expanded={open} onClick={() => setOpen(!open)}>
            {open ? "收起计时明细" : "计时明细"}
          </Button>
        </div>
      </div>
      {open && (
        <Loaded query={ledger} rows={3}>
          {(full) => (
            <LedgerTable ledger={full.deadline.ledger ?? []} title={d.title} version={full.deadline.calendar_version} />
          )}
        </Loaded>
      )}
    </li>
  );
}
