import { Button, Space } from "antd";
import { useState } from "react";
import type { Labels, Schemas } from "../../api/types";
import { plainDay } from "../../lib/dates";
import { formatYuan } from "../../lib/money";
import { PlainTable } from "../PlainTable";
import { type Movement, movements, TransferDialog } from "./TransferDialog";

export type PaymentRow = Schemas["PaymentRow"];

export const paymentStates: Labels<PaymentRow["state"]> = { due: "待发放", paid: "已发放", returned: "已退票" };

const tags: Labels<PaymentRow["state"]> = { due: "tag-yellow", paid: "tag-accent", returned: "tag-red" };

export function StateTag({ state }: { state: PaymentRow["state"] }) {
  return <span className={`tag ${tags[state]}`}>{paymentStates[state]}</span>;
}

/** Lists payments with their states. The payer reports a bank's return here, and what follows it. */
export function PaymentTable({ rows }: { rows: PaymentRow[] }) {
  const [chosen, choose] = useState<{ row: PaymentRow; movement: Movement }>();
  const hasActions = rows.some((row) => row.may_return || row.may_repeat);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that is wider than the screen must scroll by keyboard
    <div className="table-scroll" tabIndex={0}>
      <PlainTable caption="付款" titles={["用途", "收款人", "金额（元）", "状态", "凭证和备注", hasActions && "操作"]}>
        {rows.map((row) => (
          <tr key={row.id}>
            <td>{row.purpose}</td>
            <td>
              {row.payee}
              <div className="muted">{describeAccount(row)}</div>
            </td>
            <td className="num">{row.no_sum ?? formatYuan(row.fen)}</td>
            <td className="num">
              <StateTag state={row.state} />
              {row.day && <div>{`${plainDay(row.day)}${row.state === "due" ? "前" : "付款"}`}</div>}
              {row.returned_on && <div>{plainDay(row.returned_on)}退回</div>}
            </td>
            <td>
              {row.voucher}
              <div className="muted">{row.notes?.join("；")}</div>
            </td>
            {hasActions && (
              <td>
                <Space wrap>
                  {listMovements(row).map((movement) => (
                    <Button
                      key={movement}
                      type={movement === "repeat" ? "primary" : "default"}
                      onClick={() => choose({ row, movement })}
                    >
                      {movements[movement].title}
                    </Button>
                  ))}
                </Space>
              </td>
            )}
          </tr>
        ))}
      </PlainTable>
      {chosen && <TransferDialog {...chosen} account={describeAccount(chosen.row)} onClose={() => choose(undefined)} />}
    </div>
  );
}

function listMovements(row: PaymentRow): Movement[] {
  if (row.may_repeat) return ["repeat", "not_owed", "not_returned"];
  if (row.may_revoke) return ["return", "not_repeated"];
  return row.may_return ? ["return"] : [];
}

function describeAccount({ bank, account }: PaymentRow): string {
  return [...new Set([bank, account])].filter(Boolean).join(" ");
}
