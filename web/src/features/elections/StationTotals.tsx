import type { ElectionBallot } from "../../api/types";
import { share } from "./days";

/**
 * Shows the turnout of each polling station whose count two people have entered identically. A ballot box that was
 * excluded from the count is left out of the total.
 */
export function StationTotals({ of: b }: { of: ElectionBallot }) {
  const agreed = b.sheets.filter((s) => s.agreed);
  if (agreed.length === 0) {
    return null;
  }
  const counted = agreed.filter((s) => !s.left_out);
  const leftOut = b.sheets.filter((s) => s.left_out).map((s) => s.station);
  const waiting = b.sheets.filter((s) => !s.agreed && !s.left_out).map((s) => s.station);
  const returned = counted.reduce((sum, s) => sum + (s.returned ?? 0), 0);
  return (
    <dl className="pairs turnout">
      {agreed.map((s) => (
        <div key={s.station} className="pairs-row">
          <dt>{s.station}</dt>
          <dd className="num">
            收回 {s.returned ?? 0} 张{" "}
            {!s.left_out && <span className="muted">占名单人数的 {share(s.returned ?? 0, b.voters)}</span>}
            {s.mismatch && <span className="day-why day-risk">{s.mismatch}</span>}
            {s.left_out && <span className="day-why day-risk">{s.left_out}</span>}
          </dd>
        </div>
      ))}
      {b.sheets.length > 1 && (
        <div className="pairs-row">
          <dt>合计</dt>
          <dd className="num">
            收回 {returned} 张 <span className="muted">占名单人数的 {share(returned, b.voters)}</span>
            {leftOut.length > 0 && <span className="day-why">以下票箱未计入：{leftOut.join("、")}</span>}
            {waiting.length > 0 && <span className="day-why">不含尚未核对一致的{waiting.join("、")}</span>}
            {b.result && b.result.returned > returned && (
              <span className="day-why">
                结果按 {b.result.returned} 张计算：作废票箱的 {b.result.returned - returned}{" "}
                张计入参加投票人数，按无效票计
              </span>
            )}
          </dd>
        </div>
      )}
    </dl>
  );
}
