import { Alert } from "antd";
import { Link } from "react-router";
import type { ElectionBoard } from "../../api/types";
import { useCase } from "../../components/useCase";

type Props = { board: Pick<ElectionBoard, "rulings" | "ballots">; number: string };

/** Shows the complaints, annulments and postponements that concern an election, and says where to begin one. */
export function Rulings({ board, number }: Props) {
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
      {contestable && <StartRuling number={number} />}
    </>
  );
}

/** The links that start a complaint or an annulment, with the election and its community filled in. */
function StartRuling({ number }: { number: string }) {
  const state = { referred: { election: number, community: useCase(number).data?.filing.form.community } };
  return (
    <p className="muted">
      对结果有异议的，由街道或区级机关
      <Link to="/launch/election-complaint" state={state}>
        登记申诉
      </Link>
      ；查明选举违反程序的，
      <Link to="/launch/election-void" state={state}>
        认定选举无效
      </Link>
      。
    </p>
  );
}
