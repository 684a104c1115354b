import { Checkbox, Input } from "antd";
import { Link } from "react-router";
import type { DeadlineChange } from "../../api/types";
import { shortDay } from "../../lib/dates";

export interface Choice {
  cases: string[];
  reason: string;
}

interface Props {
  changes: DeadlineChange[];
  total: number;
  choice: Choice;
  onChoose: (choice: Choice) => void;
}

/**
 * Lists the deadlines that a changed holiday calendar would move. Provisional ones are recomputed automatically, and
 * the others only if the user selects their cases.
 */
export function DeadlineChanges({ changes, total, choice, onChoose }: Props) {
  const firm = [...new Set(changes.filter((c) => !c.provisional).map((c) => c.case))];
  const all = firm.length > 0 && firm.every((c) => choice.cases.includes(c));
  const choose = (cases: string[]) => onChoose({ ...choice, cases });
  if (total === 0) {
    return <p>在办件的期限均不受影响。</p>;
  }
  return (
    <div className="stack">
      <p>
        <strong>在办件的 {total} 项期限将变更。</strong>
        {firm.length > 0 && "已确定的期限须勾选后才会重算，理由记入各办件；公示期和表决期的截止日已公告，保持不变。"}
      </p>
      {firm.length > 1 && (
        <Checkbox checked={all} onChange={(e) => choose(e.target.checked ? firm : [])}>
          重算全部已确定的期限（共 {firm.length} 件）
        </Checkbox>
      )}
      <ul className="changes">
        {changes.map((c) => (
          <li key={`${c.case} ${c.clock}`}>
            {!c.provisional && (
              <Checkbox
                aria-label={`重算 ${c.case} 的期限`}
                checked={choice.cases.includes(c.case)}
                onChange={(e) =>
                  choose(e.target.checked ? [...choice.cases, c.case] : choice.cases.filter((n) => n !== c.case))
                }
              />
            )}
            <span className="change-text">
              <Link to={`/cases/${encodeURIComponent(c.case)}`} className="num">
                {c.case}
              </Link>{" "}
              {c.case_title}「{c.title}」
              <span className="change-days num">
                {shortDay(c.from)} → <strong>{shortDay(c.to)}</strong>
                {c.provisional && <span className="tag tag-grey">暂定，自动重算</span>}
                {c.passed && <span className="tag tag-red">变更后超期</span>}
              </span>
            </span>
          </li>
        ))}
      </ul>
      {total > changes.length && <p className="muted">仅列出前 {changes.length} 项。</p>}
      {choice.cases.length > 0 && (
        <>
          <label htmlFor="redate-reason">重算理由（记入办件）</label>
          <Input.TextArea
            id="redate-reason"
            rows={2}
            maxLength={500}
            value={choice.reason}
            placeholder="如：原载入的安排将 3 月 8 日至 12 日误列为放假"
            onChange={(e) => onChoose({ ...choice, reason: e.target.value })}
          />
        </>
      )}
    </div>
  );
}
