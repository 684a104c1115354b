import { expect, it } from "vitest";
import type { ListEntry } from "../../api/types";
import { draftChanges, keywordFault, rebase } from "./draft";

const entry = (no: string, title: string): ListEntry => ({ no, title, kind: "duty" });
const base = [entry("1", "调解"), entry("2", "公开"), entry("3", "协商")];
const draft = [entry("1", "调解纠纷"), entry("3", "协商"), entry("", "普法")];

it("lists what a draft changes", () => {
  expect(draftChanges(base, draft).map((c) => `${c.op} ${c.no}`)).toEqual(["change 1", "add ", "remove 2"]);
  expect(draftChanges(base, base)).toEqual([]);
});

it("keeps a colleague's changes when the list has moved", () => {
  const newer = [entry("1", "调解"), entry("2", "公开"), entry("3", "居民协商"), entry("4", "档案")];
  expect(rebase(draftChanges(base, draft), newer).map((e) => e.title)).toEqual([
    "调解纠纷",
    "居民协商",
    "档案",
    "普法",
  ]);
});

it("refuses a keyword of one character", () => {
  expect(keywordFault("拆违、拆")).toContain("「拆」过短");
  expect(keywordFault("拆违， 征迁")).toBe("");
});
