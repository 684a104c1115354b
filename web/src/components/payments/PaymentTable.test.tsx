import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { type PaymentRow, PaymentTable } from "./PaymentTable";

const row = { id: "1", title: "救助", purpose: "发放款项", unit: "XW", payee: "丁一", fen: 150_000 };
const render = (...rows: PaymentRow[]) => renderToStaticMarkup(<PaymentTable rows={rows} />);

it("shows a returned payment and the one that is due, and offers only what the server allows", () => {
  const returned: PaymentRow = { ...row, state: "returned", day: "2026-09-18", returned_on: "2026-09-21" };
  const due: PaymentRow = { ...row, id: "2", state: "due" };
  expect(render(returned, { ...due, may_repeat: true })).toMatch(
    /已退票.*21.*退回.*待发放.*登记重新付款.*不再发放.*撤销退票/,
  );
  expect(render(returned, due)).not.toContain("登记");
  expect(render({ ...row, state: "paid", may_return: true })).toContain("登记退票");
  expect(render({ ...row, state: "paid", may_return: true, may_revoke: true })).toMatch(/登记退票.*撤销重新付款/);
});
