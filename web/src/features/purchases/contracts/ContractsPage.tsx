import { Link } from "react-router";
import type { ContractRow } from "../../../api/types";
import { useMe } from "../../../app/session";
import { WorkbookButton } from "../../../components/Downloads";
import { UnitFilter } from "../../../components/Filters";
import { LinkButton } from "../../../components/LinkButton";
import { ListPage } from "../../../components/ListPage";
import { useFilters } from "../../../components/useFilters";
import { shortDay } from "../../../lib/dates";
import { compact } from "../../../lib/filters";
import { formatYuan } from "../../../lib/money";
import { registerLink, useContracts, useUnregisteredContracts } from "./api";
import { BoughtButton } from "./BoughtButton";
import { OpenDataPrefix } from "./OpenData";
import "./contracts.css";

/** Lists a street's service contracts with price, amount paid and the next due date. */
export function Component() {
  const me = useMe();
  const [search] = useFilters();
  const filter = compact({ unit: search.get("unit") ?? undefined });
  return (
    <ListPage
      title="政府购买服务合同"
      hint="查看各合同的已付金额、待付金额和最近到期事项。其余小额采购见「年度采购明细表」。"
      actions={
        <div className="row">
          <WorkbookButton href={registerLink(filter)} />
          <BoughtButton filter={filter} />
          <OpenDataPrefix />
          {me.may.buy && <LinkButton to="/suppliers">供应商</LinkButton>}
          {me.may.buy && (
            <LinkButton to="/contracts/new" type="primary">
              登记合同
            </LinkButton>
          )}
        </div>
      }
      pages={useContracts(filter)}
      empty="街道签订购买服务合同后，在此登记，并逐项记录服务、验收和支付情况。"
      widen="可选择上级单位查询。"
      above={me.may.buy && <Awaited />}
      filters={<UnitFilter label="街道或社区" />}
    >
      {(rows) => (
        <ul>
          {rows.map((c) => (
            <Row key={c.id} of={c} />
          ))}
        </ul>
      )}
    </ListPage>
  );
}

/**
 * Lists the contracts that were signed in a purchase but are not registered. Until then nothing can be accepted or
 * paid.
 */
function Awaited() {
  const list = useUnregisteredContracts(true).data?.filter((a) => !a.registered) ?? [];
  if (list.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="awaited-title">
      <h2 id="awaited-title">已签订、待登记的合同</h2>
      <ul className="stack">
        {list.map((a) => (
          <li key={a.case} className="row">
            {a.unreadable ? (
              <span className="muted">{a.case} 的数据无法读取，不能确定是否已签订合同，请联系运行监控人员。</span>
            ) : (
              <>
                <span>
                  {a.terms.title} <span className="muted num">{formatYuan(a.terms.price)} 元</span>
                </span>
                <LinkButton to={`/contracts/new?case=${encodeURIComponent(a.case)}`}>登记该合同</LinkButton>
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Row({ of: c }: { of: ContractRow }) {
  const [next] = [
    { day: c.pay_by, what: "付款" },
    { day: c.bond_by, what: "退还保证金" },
    c.accept_by && c.accept_by !== c.work_by
      ? { day: c.accept_by, what: "验收" }
      : { day: c.work_by, what: "完成节点服务" },
  ]
    .filter((d) => d.day)
    .sort((a, b) => (a.day ?? "").localeCompare(b.day ?? ""));
  return (
    <li className="contract-row">
      <div className="cell-title">
        <Link to={`/contracts/${encodeURIComponent(c.id)}`}>{c.title}</Link>
        <span className="muted">
          {c.number}，{c.provider}
        </span>
      </div>
      <div className="num">
        已付 {formatYuan(c.paid)} / {formatYuan(c.price)} 元
        {c.owed > 0 && <span className="muted">，待付 {formatYuan(c.owed)} 元</span>}
      </div>
      <div>
        {c.review && <span className="tag">待复核</span>}{" "}
        {c.was_late && !c.late && <span className="tag tag-red">曾逾期</span>}{" "}
        {c.backfilled && <span className="tag tag-grey">事后补录</span>}{" "}
        {c.rejected && <span className="tag tag-red">复核未通过</span>}{" "}
        {c.finished ? (
          <span className="tag tag-grey">{c.void ? "已作废" : c.terminated ? "已解除" : "已办结"}</span>
        ) : (
          next && (
            <>
              {c.late && <span className="tag tag-red">逾期</span>} {next.what}{" "}
              <span className="muted num nowrap">{shortDay(next.day)}前</span>
            </>
          )
        )}
      </div>
    </li>
  );
}
