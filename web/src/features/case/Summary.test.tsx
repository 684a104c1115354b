import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail, Me, Task } from "../../api/types";
import { MeContext } from "../../app/session";
import { Abridged } from "../../components/Abridged";
import { CaseFiles } from "../act/TaskContext";
import { useCaseGraph, useForecast } from "../flow/api";
import { FormDetails } from "./FormDetails";
import { RecentHistory } from "./History";
import { Summary } from "./Summary";

const tasks = [
  { stage: "report", lane: "1.1", seq: 50 },
  { stage: "report", lane: "1.2", seq: 7000 },
  { stage: "report", lane: "1.1", seq: 8100 },
  { stage: "review", lane: "1.1", seq: 8105 },
  { stage: "approval", lane: "1.1", seq: 20 }, // ran only once
] as Task[];

/** Draws the parts of a long case that request something, and returns their markup and the keys of their queries. */
function draw(abridged: boolean) {
  const detail = {
    case: { number: "N", seq: 20050 }, // long after the task
    procedure: {},
    matter: { facts: [] },
    filing: {
      attachments: [],
      schema: { properties: { topic: { type: "string", title: "内容" } } },
      ui: {},
      form: { topic: "月报" },
    },
    sentence: { parts: [] },
    awaiting: {},
    tasks,
    abridged,
  } as unknown as CaseDetail;
  const client = new QueryClient();
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <MeContext value={{} as Me}>
          <Summary detail={detail} />
        </MeContext>
        <FormDetails detail={detail} unfolded />
        <RecentHistory detail={detail} />
        <CaseFiles detail={detail} task={tasks[3]} />
      </MemoryRouter>
    </QueryClientProvider>,
  );
  const queries = client.getQueryCache().findAll({ predicate: (q) => q.queryKey[1] === "N" });
  const enabled = queries.filter(({ options }) => !("enabled" in options) || options.enabled);
  return { html, requests: enabled.map((q) => q.queryKey.slice(2).join(" ")) };
}

it("says that a case is abridged, and requests neither its graph nor its early events", () => {
  const { html, requests } = draw(true);
  expect(html).toMatch(/未全部列出。<a [^>]*whole=1[^>]*>查看全部/);
  expect(html).toMatch(/已有材料.*href="\/cases\/N\?tab=events&amp;whole=1"/);
  expect(requests).toEqual(["events 19800", "events 8000"]);
});

it("requests the graph and all events of a whole case", () => {
  const { html, requests } = draw(false);
  expect(html).not.toContain("未全部列出");
  expect(requests).toEqual(["graph", "corrections", "events 0"]);
});

it.each([
  [undefined, "tab=flow&amp;step=s1&amp;whole=1"],
  ["deadlines", "tab=deadlines&amp;step=s1&amp;whole=1"],
])("links to the whole case at the same place (part %s)", (tab, query) => {
  const html = renderToStaticMarkup(
    <MemoryRouter initialEntries={["/cases/N?tab=flow&step=s1"]}>
      <Abridged detail={{ case: { number: "N" }, abridged: true } as CaseDetail} tab={tab} />
    </MemoryRouter>,
  );
  expect(html).toContain(`href="/cases/N?${query}"`);
});

it.each([
  [true, "graph,forecast"],
  [false, ","],
])("gives a cached graph and forecast only while they are enabled (%s)", (enabled, want) => {
  const client = new QueryClient();
  client.setQueryData(keys.case("N", "graph"), "graph");
  client.setQueryData([...keys.case("N", "forecast"), []], "forecast");
  const Data = () => [useCaseGraph("N", enabled).data, useForecast("N", enabled).data].join();
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <Data />
    </QueryClientProvider>,
  );
  expect(html).toBe(want);
});

it("does not list a file again that the brief of a task shows", () => {
  const attachments = ["发票", "合同"].map((name) => ({ id: name, name, size: 1, type: "application/pdf" }));
  const filing = { attachments, form: { vouchers: ["发票"] } };
  const detail = { case: { number: "N", seq: 1 }, filing, tasks: [] } as unknown as CaseDetail;
  const html = renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <CaseFiles detail={detail} task={{ brief: { fields: ["vouchers"] } } as Task} />
      </MemoryRouter>
    </QueryClientProvider>,
  );
  expect(html).toContain("合同");
  expect(html).not.toContain("发票");
});
