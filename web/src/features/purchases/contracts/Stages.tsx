import { Button } from "antd";
import type { Contract, ContractStage } from "../../../api/types";
import { PlainTable } from "../../../components/PlainTable";
import { shortDay } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import type { EntryTarget } from "./EntryForm";
import { formatPayments, formatVerdict, isOpen, priceOf } from "./labels";

interface Props {
  of: Contract;
  onDo: (d: EntryTarget) => void;
}

/** Lists each milestone with its items and the entries that can be made for it. */
export function Stages({ of: c, onDo }: Props) {
  return (
    <>{c.stages.map((s, i) => !s.reversed && <Stage key={s.name} of={s} place={i + 1} contract={c} onDo={onDo} />)}</>
  );
}

function Stage({
  of: s,
  place,
  contract: { may, terms, accepted_in_case },
  onDo,
}: {
  of: ContractStage;
  place: number;
  contract: Contract;
  onDo: Props["onDo"];
}) {
  const open = s.items.some(isOpen);
  const inCase = accepted_in_case?.includes(s.name);
  const owed = s.accepted - s.paid;
  const day = (s.advance && s.pay_by) || s.due; // the last day of a payment moves off a day of rest
  const title = `stage-${place}`;
  return (
    <section className="panel" aria-labelledby={title}>
      <div className="row panel-bar">
        <h2 id={title}>
          {s.name} <span className="muted num">{shortDay(day)}前</span>
        </h2>
        <span className="num">{formatPayments(s, terms.channel === "grant")}</span>
      </div>
      <div className="panel-pad stack">
        <PlainTable className="plain-table card-table contract-items" titles={["服务内容", "验收标准", "金额", "验收"]}>
          {s.items.map((item) => (
            <tr key={item.name}>
              <th scope="row" className="card-title">
                {item.name}
              </th>
              <td>{item.standard}</td>
              <td className="num">
                {formatYuan(priceOf(item))} 元
                {item.set_off ? <span className="muted">（含预付款 {formatYuan(item.set_off)} 元）</span> : null}
              </td>
              <td>
                {s.advance ? "预付，无需验收" : formatVerdict(item)}
                {item.why && <span className="muted">（{item.why}）</span>}
              </td>
            </tr>
          ))}
        </PlainTable>
        {s.served > 0 && (
          <p className="muted num">
            已服务 {s.served} 人次{s.asked ? `，听取 ${s.asked} 人的意见，${s.satisfied ?? 0} 人满意` : ""}
          </p>
        )}
        <div className="row">
          {!s.advance && may.serve && <Button onClick={() => onDo({ kind: "work", place })}>记录服务</Button>}
          {open && may.buy && !inCase && <Button onClick={() => onDo({ kind: "acceptance", place })}>逐项验收</Button>}
          {open && may.buy && <Button onClick={() => onDo({ kind: "change", place })}>变更完成日期</Button>}
          {open && inCase && <span className="muted">办件中的中期评估通过后，即可拨付本期款项。</span>}
          {owed > 0 && may.pay && !s.refused && (
            <Button type="primary" onClick={() => onDo({ kind: "payment", place })}>
              登记支付
            </Button>
          )}
          {may.pay && <Button onClick={() => onDo({ kind: "already_paid", place })}>已付款补登</Button>}
        </div>
      </div>
    </section>
  );
}
