import { Alert } from "antd";
import { Link } from "react-router";
import type { ElectionBoard } from "../../api/types";

type Props = { board: Pick<ElectionBoard, "rulings" | "ballots"> };

/** Shows the complaints, annulments and postponements that concern an election, and says where to begin one. */
export function Rulings({ board }: Props) {
  const rulings = board.rulings ?? [];
  const contestable =
    board.ballots.some((b) => b.result && b.contests.every((c) => c.office !== "recalled")) &&
    rulings.every((r) => r.scope !== "whole");
  return (
    <>
      {rulings.map((r) => (
        <Alert
          key={r.case}
          showIcon
          type={r.scope || r.in_doubt ? "error" : r.pending ? "warning" : "info"}
          title={r.text}
          description={<Link to={`/cases/${encodeURIComponent(r.case)}`}>办件 {r.case}</Link>}
        />
      ))}
      {contestable && (
        <p className="muted">
          对结果有异议的，由街道或区级机关<Link to="/launch/election-complaint">登记申诉</Link>；查明选举违反程序的，
          <Link to="/launch/election-void">认定选举无效</Link>。
        </p>
      )}
    </>
  );
}
