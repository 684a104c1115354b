import { useQuery } from "@tanstack/react-query";
import { Link } from "react-router";
import { api, data } from "../../../api/client";
import { keys } from "../../../api/keys";
import { Fold } from "../../../components/Fold";
import { PlainTable } from "../../../components/PlainTable";
import { formatYuan } from "../../../lib/money";
import "./lots.css";

/** The lots of a divided purchase, each with its state, winner and price. */
export function Lots({ number }: { number: string }) {
  const { data: lots } = useQuery({
    queryKey: keys.case(number, "lots"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/lots", { params: { path: { number } } })),
    // A lot changes without an event in its parent.
    refetchOnMount: "always",
  });
  if (!lots?.length) {
    return null;
  }
  const begun = lots.some((lot) => lot.case);
  return (
    <Fold title="采购包" summary={`${lots.length} 个包：${lots.map((lot) => lot.title).join("、")}`}>
      <p className="muted">
        {begun ? "开标、评审、签约和验收在各采购包的办件中办理。" : "采购公告发布后，各采购包单独生成办件。"}
      </p>
      <PlainTable className="lots" titles={["采购包", "预算", begun && "进展"]}>
        {lots.map((lot) => {
          const name = `第 ${lot.no} 包：${lot.title}`;
          return (
            <tr key={lot.no}>
              <th scope="row">
                {lot.case && lot.visible ? <Link to={`/cases/${encodeURIComponent(lot.case)}`}>{name}</Link> : name}
              </th>
              <td className="num">{formatYuan(lot.budget)} 元</td>
              {begun && (
                <td>
                  {lot.status}
                  {lot.winner && (
                    <div className="muted">
                      {lot.winner} <span className="num">{formatYuan(lot.price ?? 0)} 元</span>
                    </div>
                  )}
                </td>
              )}
            </tr>
          );
        })}
      </PlainTable>
    </Fold>
  );
}
