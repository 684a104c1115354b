import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { App } from "antd";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import Clerks, { DrafterOffer } from "./Clerks";

const li = { user: "li", name: "示例-李", post: "专职社工" };
const named = { ...li, active: true, named_by: { name: "示例-郑八" }, named_at: "2026-12-01T09:00:00+08:00" };

function panel(view: object, preparer?: string): string {
  const client = new QueryClient();
  client.setQueryData(keys.case("N", "clerks"), view);
  client.setQueryData(keys.case("N", "first event"), [{ actor: { preparer } }]);
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <App component={false}>
        <DrafterOffer number="N" />
        <Clerks number="N" />
      </App>
    </QueryClientProvider>,
  ).replace(/<[^>]+>/g, "");
}

it("suggests the colleague who drafted the case", () => {
  const view = { may_name: true, clerks: [], candidates: [li] };
  expect(panel(view, "li")).toContain("指定示例-李为经办人");
  expect(panel({ ...view, clerks: [{ ...named, active: false }] }, "li")).not.toContain("为经办人");
  expect(panel(view)).not.toContain("为经办人");
});

it("shows a clerk to every reader, and lets only the organiser end her rights", () => {
  expect(panel({ may_name: true, clerks: [named] })).toContain("不再担任");
  const read = panel({ may_name: false, clerks: [named] });
  expect(read).toContain("示例-李");
  expect(read).not.toContain("不再担任");
  expect(panel({ may_name: false, clerks: [] })).toBe("");
});
