import { PlainTable } from "../../../components/PlainTable";
import { formatYuan } from "../../../lib/money";
import type { Standing, Standings } from "./api";

const out: Record<string, string> = { unqualified: "未通过资格审查", invalid: "响应无效", left: "已退出" };

/** Prices, scores and ranks as the server has computed them. */
export function StandingsTable({ of, call }: { of: Standings; call: boolean }) {
  const deducts = of.bidders.some((b) => b.evaluated && b.evaluated !== formatYuan(b.final_price));
  const columns: [title: string, shown: boolean, text: (b: Standing) => string][] = [
    [call ? "申请金额（元）" : "报价（元）", true, (b) => (b.final_price ? formatYuan(b.final_price) : "")],
    ["扣除后报价（元）", deducts, (b) => b.evaluated],
    ["价格分", of.weight > 0, (b) => b.price_score],
    ["其他得分", of.weight > 0, (b) => b.other_score],
    ["总分", of.scored, (b) => b.total],
    ["名次", true, (b) => (b.rank ? `${b.rank}${b.tied ? "（并列）" : ""}` : "")],
  ];
  const shown = columns.filter(([, is]) => is);
  return (
    <div className="eval-result">
      <PlainTable
        className="eval-table eval-standings num"
        titles={[call ? "社会组织" : "供应商", ...shown.map(([title]) => title)]}
      >
        {of.bidders.map((b) => (
          <tr key={b.label} className={b.rank === 1 ? "eval-first" : undefined}>
            <th scope="row">{b.label}</th>
            {b.status === "valid" ? (
              shown.map(([title, , text]) => (
                <td key={title} data-title={title}>
                  {text(b) || "—"}
                </td>
              ))
            ) : (
              <td colSpan={shown.length} className="eval-out">
                {[call ? "未通过初审" : out[b.status], b.why].filter(Boolean).join("：")}
              </td>
            )}
          </tr>
        ))}
      </PlainTable>
      {of.failed && <p className="eval-wrong">有效响应数量不足，不予排名。</p>}
    </div>
  );
}
