import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { App } from "antd";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { afterAll, expect, it, vi } from "vitest";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActForm } from "./ActDrawer";

const offer = { action: "answer", answer: "agree", label: "同意", task: "t1", allowed: true, needs: {} };
const asked = { by: "示例-张三", how: "前加签", text: "请看依据是否充分" };
const detail = {
  case: { number: "XW-ZR-2026-014", title: "消费券宣传", kind: "admission" },
  procedure: { kind: "admission", stages: [] },
  filing: { attachments: [], form: { title: "消费券宣传" }, schema: { properties: { title: { title: "事项" } } }, ui: {}, files: [] },
  tasks: [{ id: "t1", title: "形式审查", added: "before", asked }],
};

const drawer = (of: object, offers: object[] = [offer]) =>
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <App component={false}>
          <ActForm
            detail={of as unknown as CaseDetail}
            offers={offers as ActionOffer[]}
            onDone={() => undefined}
            onClose={() => undefined}
          />
        </App>
      </MemoryRouter>
    </QueryClientProvider>,
  );

vi.stubGlobal("sessionStorage", { getItem: () => null });
afterAll(() => vi.unstubAllGlobals());

it("puts the question of a 加签 before everything else", () => {
  expect(drawer(detail).replace(/<[^>]+>/g, "")).toMatch(/^示例-张三：前加签请看依据是否充分/);
  expect(drawer({ ...detail, tasks: [{ ...detail.tasks[0], asked: undefined }] })).not.toContain("示例-张三");
});

it("chooses the only answer there is, and none of several, though only one is open today", () => {
  const renew = { ...offer, answer: "renew", label: "重新公示" };
  expect(drawer(detail, [renew])).not.toContain("请先选择办理结果");
  expect(drawer(detail, [{ ...offer, allowed: false, why_not: "还有 1 件异议未答复" }, renew])).toContain(
    "请先选择办理结果",
  );
});
