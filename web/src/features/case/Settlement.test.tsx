import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { CaseDetail, Duty } from "../../api/types";
import { Settlement } from "./Settlement";

const debt = { debt: true, my: true, note: "各家供应商交的保证金" } as Duty;

const render = (duty: Duty, settlement?: CaseDetail["settlement"]) =>
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <Settlement number="CG-1" duties={[duty]} settlement={settlement} />
    </QueryClientProvider>,
  );

it("gives the form only to the holder of a debt", () => {
  expect(render(debt)).toMatch(/各家供应商交的保证金。.*<textarea.*确认全部结清/s);
  expect(render({ ...debt, my: false })).toBe("");
  expect(render({ ...debt, debt: false })).toBe("");
});

it("shows a recorded settlement in place of the form", () => {
  const settled = { title: "退还保证金", note: "凭证 P-9", by: { name: "示例-李四" }, at: "2026-11-20T10:00:00+08:00" };
  const html = render(debt, settled as CaseDetail["settlement"]);
  expect(html).toMatch(/退还保证金.*凭证 P-9.*示例-李四 登记于/);
  expect(html).not.toContain("<form");
});

it("shows a dispute, and the form again", () => {
  const said = { note: "未收到", by: { name: "示例-王五" }, at: "2026-11-21T10:00:00+08:00" };
  const html = render(debt, { ...said, title: "结清经费", dispute: said } as CaseDetail["settlement"]);
  expect(html).toMatch(/收款单位提出未结清.*未收到.*确认全部结清/s);
});
