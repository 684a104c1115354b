import type { CaseProps } from "../../../app/feature";
import { CorrectLink } from "../../../components/CorrectLink";
import { Fold } from "../../../components/Fold";
import { useEvaluation } from "./api";
import { History } from "./History";
import { MarksGrid } from "./MarksGrid";
import { StandingsTable } from "./StandingsTable";
import "./evaluation.css";

/** The evaluation as its report has it, read-only, for those who may read it. */
export default function EvaluationPanel({ detail }: CaseProps) {
  const { data } = useEvaluation(detail.case.number);
  if (!data?.standings) {
    return null;
  }
  const { standings, members, signs } = data;
  const rows = standings.experts.flatMap((expert) =>
    standings.bidders.flatMap((b) =>
      b.sheets.filter((s) => s.expert === expert && s.total).map((s) => ({ ...s, bidder: b.label })),
    ),
  );
  const notes = members.flatMap((m) => [
    ...(m.replaced ? [`${m.name}已更换，其评分不计入结果：${m.replaced}`] : []),
    ...(m.reissued ? [`${m.name}评分后，经办人曾重新发送链接：${m.reissued}`] : []),
  ]);
  const first = standings.bidders.filter((b) => b.rank === 1).map((b) => b.label);
  const summary = `${standings.bidders.length} 家参加，${first.length > 0 ? `第一名 ${first.join("、")}` : "无排名"}`;
  return (
    <Fold title="评审结果" summary={summary}>
      <div className="eval">
        <StandingsTable of={standings} call={detail.case.kind === "grant"} />
        {signs.map((s) => (
          <p key={s.key} className="eval-note">
            {s.text}。评审人员{s.decision === "colluded" ? "认定串通" : "认定不构成串通"}：{s.reason}
          </p>
        ))}
        {notes.map((note) => (
          <p key={note} className="eval-note">
            {note}
          </p>
        ))}
        {rows.length > 0 && (
          <details>
            <summary>个人评分明细</summary>
            <MarksGrid criteria={standings.criteria} rows={rows} />
            <p className="muted">
              分数录入有误时可更正：
              <CorrectLink number={detail.case.number} field="sheets" title="评分表" />
            </p>
          </details>
        )}
        <History members={members} />
      </div>
    </Fold>
  );
}
