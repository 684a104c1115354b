import { Link } from "react-router";
import { useProcedures } from "../../../api/procedures";
import { Fold } from "../../../components/Fold";

const remedies = { "purchase-inquiry": "登记询问", "purchase-challenge": "登记质疑", "purchase-complaint": "登记投诉" };

/** The links that file a supplier's letter on paper as a case about this purchase. */
export function StartRemedy({ number }: { number: string }) {
  const cards = useProcedures().data ?? [];
  const links = Object.entries(remedies)
    .filter(([kind]) => cards.some((card) => card.kind === kind && card.may_start))
    .map(([kind, label]) => (
      <Link key={kind} to={`/launch/${kind}`} state={{ referred: { purchase: number } }}>
        {label}
      </Link>
    ));
  return links.length > 0 && <Fold title="纸质来函" summary={<span className="row">{links}</span>} />;
}
