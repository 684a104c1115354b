import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { chooseOpenGroups, dividePapers } from "./files";
import { shareDone } from "./progress";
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

it("fills the bar by the usual steps of a phase", () => {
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
  expect(shareDone(graph, { name: "采购", state: "current" })).toBe(1.5 / 4);
});
