import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { Me, Notice } from "../../api/types";
import { MeContext } from "../../app/session";
import { NoticeState } from "./NoticeState";

const state = (notice: Partial<Notice>) =>
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <MeContext.Provider value={{ now: "2026-12-01T09:00:00+08:00" } as Me}>
          <NoticeState notice={notice as Notice} />
        </MeContext.Provider>
      </MemoryRouter>
    </QueryClientProvider>,
  );

it("links a corrected notice and its correction to each other", () => {
  const successors = [{ id: "A.n9", name: "更正公告" }];
  expect(state({ state: "amended", corrected_by: ["A.n9"], successors })).toMatch(/已更正.*href="\/notices\/A.n9"/);
  expect(state({ corrects: "A.n4" })).toMatch(/href="\/notices\/A.n4".*查看原公告/);
  expect(state({})).not.toContain("更正");
});

it("shows a notice as on display only while something of it holds", () => {
  const shown = { until: "2026-12-05", objections: "2026-12-05", successors: [{ id: "A.n9", name: "清册公示" }] };
  expect(state({ ...shown, state: "amended" })).toMatch(/公示中.*部分内容有变.*查看.*清册公示/);
  expect(state({ ...shown, state: "replaced" })).toMatch(/已被替代.*href="\/notices\/A.n9"/);
  expect(state({ ...shown, state: "void" })).not.toMatch(/公示中|异议/);
});
