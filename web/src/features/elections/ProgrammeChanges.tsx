import { Link } from "react-router";
import type { ElectionRow } from "../../api/types";
import { Fold } from "../../components/Fold";
import { VotingDay } from "./VotingDay";

type Props = { rows: ElectionRow[]; cases: string[]; day: string | undefined };

/**
 * A programme is a street's plan to hold its communities' elections on one day. This lists those of its running
 * elections that have moved to another day or are subject to a ruling.
 */
export function ProgrammeChanges({ rows, cases, day }: Props) {
  const changed = rows.filter((r) => cases.includes(r.case.number) && (r.day !== day || r.rulings?.length));
  if (changed.length === 0) {
    return null;
  }
  return (
    <Fold title="部署后的变动" summary={`${changed.length} 项选举已改期或已有裁定`} open={changed.length <= 3}>
      <ul>
        {changed.map((r) => (
          <li key={r.case.number}>
            <Link to={`/elections/${encodeURIComponent(r.case.number)}`}>{r.case.title}</Link>：
            {r.day !== day && "已改期，"}
            <VotingDay of={r} />。{r.rulings?.map((ruling) => ruling.text).join("")}
          </li>
        ))}
      </ul>
    </Fold>
  );
}
