import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { chooseOpenGroups, dividePapers } from "./files";
import { nextSteps, shareDone } from "./progress";
import { arrangeForm, sumUpSection } from "./sections";
import { tabOf } from "./tabs";

it("opens the tab that holds the part which an address names", () => {
  const parts = ["materials", "events", "opinions", "days", "deadlines", "forecast", "documents", "notices", "archive"];
  expect(parts.map((part) => tabOf(part, false)).join(" ")).toBe("details flow flow flow flow flow files files files");
  expect(tabOf("constructor", false)).toBe("details");
  expect([tabOf("inside", true), tabOf("inside", false), tabOf(null, true)]).toEqual(["inside", "details", "details"]);
});

it("shows short values at once, folds long ones, and repeats neither the title nor the matter", () => {
  const form = { title: "助餐", budget: 9, source: "专项", need: "长".repeat(200), urgent: false };
  const properties = Object.fromEntries([...Object.keys(form), "empty"].map((field) => [field, { title: field }]));
  const detail = {
    case: { title: "助餐" },
    matter: { facts: [{ fields: ["budget"] }] },
    filing: { form, schema: { title: "采购", properties }, ui: {} },
  } as unknown as CaseDetail;
  const fields = (whole: boolean) => {
    const { shown, folded } = arrangeForm(detail, String, whole);
    return [shown, ...folded.map((s) => s.lines)].map((lines) => lines.map((line) => line.field));
  };
  expect(fields(false)).toEqual([["source"], ["need"]]);
  expect(fields(true)).toEqual([[], Object.keys(form)]);
});

it("sums a section up by the clauses whose fields are filled, or else by its values", () => {
  const people = { items: { properties: { name: { type: "string" }, office: { type: "string" } } } };
  const form = { people: [..."甲乙丙丁戊"].map((name) => ({ name, office: "委员" })) };
  const filing = { form, schema: { properties: { people } }, ui: {} } as never;
  const lines = [{ field: "people", title: "候选人", text: "", long: true }];
  const sumUp = (summary: string) => sumUpSection({ title: "提名", summary, lines }, filing, String);
  expect(sumUp("{withdrawn}退出；共 {#people} 人")).toBe("共 5 人");
  expect(sumUp("{withdrawn}退出")).toBe("候选人：甲、乙、丙、丁等");
});

it("lists each paper once, and those of child cases apart", () => {
  const part = (title: string, ...links: string[]) => ({
    title,
    papers: links.map((link) => ({ link, name: link, what: "", at: "", file: true })),
  });
  const { own, inChildren } = dividePapers(
    [
      part(
        "需求",
        "/cases/A?tab=materials",
        "/api/v1/attachments/1",
        "/notices/A.n2",
        "/api/v1/documents/x/docx?case=A",
      ),
      part("采购质疑", "/cases/B", "/api/v1/documents/x/docx?case=B"),
    ],
    "A",
    ["B"],
  );
  expect([own, inChildren].map((papers) => papers.map((p) => p.link))).toEqual([
    ["/api/v1/attachments/1"],
    ["/api/v1/documents/x/docx?case=B"],
  ]);
});

it("opens the groups of files that fit into a page", () => {
  expect(chooseOpenGroups([10, 25, 6, 1])).toEqual([true, false, true, false]);
});

it("names the usual steps that lie ahead, with their planned days or their posts", () => {
  const step = (id: string, state: string, more: object = {}) => ({
    ...{ id, title: id, kind: "task", phase: "采购", who: "街道", stages: [id], mark: { state } },
    ...more,
  });
  const graph = {
    steps: [
      step("start", "done"),
      step("offers", "current", { kind: "wait" }),
      step("change", "offered", { optional: true }),
      step("open", "ahead"),
      step("again", "ahead", { exception: true }),
      step("decide", "ahead"),
    ],
    edges: [],
  } as never;
  const days = [{ stage: "open", day: "2020-09-16", state: "coming" }] as never;
  expect(nextSteps(graph, days).map((s) => `${s.id} ${s.note}`)).toEqual([
    "open 2020年9月16日（周三）前",
    "decide 街道",
  ]);
  expect(shareDone(graph, { name: "采购", state: "current" })).toBe(1.5 / 4);
});

it("does not announce the steps to which only an escalation leads", () => {
  const steps = ["local", "street", "dispatch", "callback", "end"].map((id) => ({
    ...{ id, kind: id === "end" ? "end" : "task" },
    mark: { state: id === "local" ? "current" : "ahead" },
  }));
  const listNext = (...answers: string[][]) => {
    const edges = answers.map(([from, label]) => ({ from, label, to: "callback" }));
    return nextSteps({ steps, edges } as never, []).map((s) => s.id);
  };
  expect(listNext(["local", "已办理"], ["dispatch", "已办理"])).toEqual(["callback"]);
  expect(listNext(["local", "终止"], ["dispatch", "已办理"])).toEqual(["street", "dispatch", "callback"]);
});

it("announces the steps that are done again after a supplement", () => {
  const states = { sign: "done", check: "done", pay: "ahead", supply: "current" };
  const steps = Object.entries(states).map(([id, state]) => ({
    id,
    kind: "task",
    exception: id === "supply",
    mark: { state },
  }));
  const edges = [{ from: "supply", to: "check", back: true }];
  expect(nextSteps({ steps, edges } as never, []).map((s) => s.id)).toEqual(["check", "pay"]);
});
