import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { afterAll, expect, it, vi } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail, Me } from "../../api/types";
import { MeContext } from "../../app/session";
import { OpenedByLink } from "./openedByLink";
import { TaskPane } from "./TaskPane";

vi.stubGlobal("sessionStorage", { getItem: () => null });
afterAll(() => vi.unstubAllGlobals());

const post = { unit: "01", role: "street.head" };
const me = { user: { id: "li" }, posts: [post], now: "2026-12-01T09:00:00+08:00" } as Me;
const names = ["deputy", "head"];
const options = [{ answer: "agree", label: "同意", effect: "forward", consents: true }];
const stages = names.map((name) => ({ name, basis: {}, seat: { role: post.role, where: "streets" }, options }));
const offer = { action: "answer", answer: "agree", label: "同意", task: "t1", allowed: true, needs: {} };
const graph = { steps: names.map((id) => ({ id, stages: [id] })), edges: [{ from: "deputy", to: "head" }] };

/** Returns the markup of the button that sends the answer. */
function submitButton({ byLink = true, hasGraph = true, task = {} }) {
  const detail = {
    case: { number: "N" },
    procedure: { defined: true, stages },
    filing: { attachments: [], form: {}, versions: [], schema: { properties: {} }, ui: {} },
    matter: { line: "", facts: [] },
    tasks: [{ id: "t1", stage: "deputy", my: true, state: "open", options, holder: post, ...task }],
    actions: [offer, { ...offer, answer: "object", label: "不同意" }],
    notices: [],
  } as unknown as CaseDetail;
  const client = new QueryClient();
  client.setQueryData(keys.case("N", "graph"), hasGraph ? graph : undefined);
  const page = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <MeContext value={me}>
          <OpenedByLink value={byLink}>
            <TaskPane detail={detail} task="t1" onDone={() => undefined} onClose={() => undefined} />
          </OpenedByLink>
        </MeContext>
      </MemoryRouter>
    </QueryClientProvider>,
  );
  return page.slice(page.lastIndexOf("<button"));
}

it("signs both stages with the first tap after a link", () => {
  expect(submitButton({})).toContain("同意，一并签署 2 个环节");
  expect(submitButton({})).not.toContain("disabled");
});

it("waits until it is known which stages follow", () => {
  expect(submitButton({ hasGraph: false })).toContain("disabled");
});

it("chooses nothing on the desk, or for an opinion that was written before", () => {
  expect(submitButton({ byLink: false })).toContain("请先选择办理结果");
  expect(submitButton({ task: { kept: { opinion: "人手不够。" } } })).toContain("请先选择办理结果");
});
