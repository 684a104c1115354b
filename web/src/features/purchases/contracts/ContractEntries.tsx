import { Button } from "antd";
import { useState } from "react";
import type { Contract } from "../../../api/types";
import { PlainTable } from "../../../components/PlainTable";
import { TransferDialog } from "../../../components/payments/TransferDialog";
import { moment } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import { slipLink } from "./api";
import type { EntryTarget } from "./EntryForm";

/** Lists a contract's entries, newest first, with the resulting balances. */
export function ContractEntries({ of: c, onDo }: { of: Contract; onDo: (d: EntryTarget) => void }) {
  const [returned, setReturned] = useState<Contract["lines"][number]["returnable"]>();
  const titles = new Map<string, string>(c.accounts.map((a) => [a.account, a.title]));
  return (
    <section className="panel panel-pad stack" aria-labelledby="book-title">
      <h2 id="book-title">办理记录</h2>
      {!c.broken && <p className="hash">全部记录未被改动。核对码 {c.head}</p>}
      <ol className="versions">
        {c.lines.map((l) => (
          <li key={l.seq} className="version">
            <div className="row version-head">
              <strong>
                {l.seq}. {l.what}{" "}
                {l.reversed && <span className="tag tag-grey">{l.returned ? "已退票" : "已冲销"}</span>}
                {l.backfilled && <span className="tag tag-grey">事后补录</span>}
                {l.pending && <span className="tag">待复核</span>}
              </strong>
              <span className="muted num">
                {l.by} {moment(l.at)}
              </span>
            </div>
            <p className={l.reversed ? "pre muted" : "pre"}>{l.text}</p>
            <div className="row">
              {l.reverse && (
                <Button size="small" onClick={() => onDo({ kind: "undo", seq: l.seq, text: l.text })}>
                  冲销
                </Button>
              )}
              {l.returnable?.may_return && (
                <Button size="small" onClick={() => setReturned(l.returnable)}>
                  登记退票
                </Button>
              )}
              {l.slip && <a href={slipLink(c.id, l.seq)}>退票回单</a>}
            </div>
          </li>
        ))}
      </ol>
      {returned && (
        <TransferDialog
          row={returned}
          movement="return"
          account={returned.account ?? ""}
          onClose={() => setReturned(undefined)}
        />
      )}
      <details>
        <summary>资金明细</summary>
        <p className="muted">每笔资金均从一个账户转入另一账户，各账户余额合计为零。</p>
        <PlainTable titles={["序号", "转出", "转入", "金额（元）"]}>
          {c.lines.flatMap((l) =>
            l.moves.map((m, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: what is written down never moves
              <tr key={`${l.seq}.${i}`}>
                <th scope="row" className="num">
                  {m.seq}
                </th>
                <td>{titles.get(m.from)}</td>
                <td>{titles.get(m.to)}</td>
                <td className="num">{formatYuan(m.fen)}</td>
              </tr>
            )),
          )}
        </PlainTable>
        <dl className="pairs num contract-accounts">
          {c.accounts.map((a) => (
            <div key={a.account} className="pairs-row">
              <dt>{a.title}</dt>
              <dd>{formatYuan(a.fen)} 元</dd>
            </div>
          ))}
          <div className="pairs-row">
            <dt>合计</dt>
            <dd>{formatYuan(c.accounts.reduce((sum, a) => sum + a.fen, 0))} 元</dd>
          </div>
        </dl>
      </details>
    </section>
  );
}
