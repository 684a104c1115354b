import { Button } from "antd";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";
import { formatProject, grouped } from "../../lib/votes";
import { usePollWrite } from "./api";

/** Offers the rolls of the unit's earlier votes to a vote that has none yet. It shows nothing if none fits. */
export function EarlierRolls({ number }: { number: string }) {
  const path = { number };
  const offers = useRead(keys.poll(number, "earlier rolls"), () =>
    api.GET("/api/v1/polls/{number}/roll/earlier", { params: { path } }),
  ).data?.items;
  const take = usePollWrite(number, (earlier: string) =>
    data(api.POST("/api/v1/polls/{number}/roll/earlier", { params: { path, header: once() }, body: { earlier } })),
  );
  if (!offers?.length) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="earlier-rolls-title">
      <h2 id="earlier-rolls-title">沿用此前的清册</h2>
      <p className="muted">
        沿用后请核对此后的房屋转让和人员变动，如有变动可导入文件更正。清册仍须重新公示，原表决票和投票码不沿用。
      </p>
      <ul className="versions">
        {offers.map((offer) => (
          <li key={offer.number} className="version">
            <div className="row version-head">
              <h3>{formatProject(offer)}</h3>
              {offer.allowed && (
                <Button
                  aria-label={`沿用此清册：${offer.number}`}
                  disabled={take.isPending}
                  loading={take.isPending && take.variables === offer.number}
                  onClick={() => take.mutate(offer.number)}
                >
                  沿用此清册
                </Button>
              )}
            </div>
            <p className="muted">
              {offer.number} · {grouped(offer.lines)} 行 · {moment(offer.at)} 导入
            </p>
            {!offer.allowed && <p>您无权查看该清册，请社区主任或业委会主任在本页沿用。</p>}
          </li>
        ))}
      </ul>
      {take.error && <p role="alert">{errorMessage(take.error)}</p>}
    </section>
  );
}
