import { Link, useParams } from "react-router";
import { Loaded } from "../../../components/Loaded";
import { useOffers } from "./api";
import { Letters } from "./Letters";
import { Offers } from "./Offers";

/** Lists the offers and letters of every round of a purchase, latest first. */
export function Component() {
  const { number = "" } = useParams();
  const last = useOffers(number);
  return (
    <div className="page">
      <div>
        <p className="muted num">
          <Link to={`/cases/${encodeURIComponent(number)}`}>办件 {number}</Link>
        </p>
        <h1>各次征集的响应文件和来函</h1>
      </div>
      <Loaded query={last} rows={6}>
        {({ rounds }) =>
          Array.from({ length: rounds }, (_, i) => rounds - i).map((n) => (
            <section key={n} className="panel panel-pad stack" aria-label={`第 ${n} 次征集`}>
              <h2>第 {n} 次征集</h2>
              <Offers number={number} round={n} />
              <Letters number={number} round={n} />
            </section>
          ))
        }
      </Loaded>
    </div>
  );
}
