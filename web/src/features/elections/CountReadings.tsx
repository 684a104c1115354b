import { Alert } from "antd";
import type { ElectionBallot } from "../../api/types";
import { moment } from "../../lib/dates";

/** Lists every time that a polling station's count sheet was entered, with the figures for those who may see them. */
export function CountReadings({ ballot }: { ballot: ElectionBallot }) {
  const readings = ballot.readings ?? [];
  if (readings.length === 0) {
    return null;
  }
  return (
    <>
      {ballot.repeated && ballot.repeated.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title="计票单经多次录入，请监票人对照纸质计票单核实"
          description={ballot.repeated.join("")}
        />
      )}
      <details>
        <summary>录入记录（{readings.length} 次）</summary>
        <p className="muted">
          历次录入均予保留，数据供监票人、街道和审计人员查看；计票单确定前，有录入权限的人员均无法查看。
        </p>
        {ballot.votes_withheld && (
          <p className="muted">为保护流动票箱选民的投票秘密，各计票单仅显示选票张数，得票仅公布合计。</p>
        )}
        <ol className="stack">
          {readings.map((r, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: namesakes may enter in the same minute, and rows have no state
            <li key={i}>
              <strong>
                {r.station}
                {r.round > 0 && `（第 ${r.round} 次重新清点）`}
              </strong>{" "}
              {r.name} {moment(r.at)} 第 {r.attempt} 次录入，{r.outcome}
              {r.figures && <div className="muted pre">{r.figures.join("\n")}</div>}
            </li>
          ))}
        </ol>
      </details>
    </>
  );
}
