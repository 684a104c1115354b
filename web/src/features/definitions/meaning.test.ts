import { expect, it } from "vitest";
import { addAnswer, withMeaning } from "./meaning";
import { withoutLine } from "./order";
import { quickFixOf } from "./quickFix";
import { pruneReferences } from "./references";
import { lineOf } from "./sample";
import type { Definition, Line } from "./types";

const above = { role: "street.head", at: "streets" };
const stage = (name: string): Line => ({
  name,
  ask: {
    title: name,
    does: "办理",
    who: above,
    basis: { text: "本区设定", tag: "D" },
    answers: [{ answer: "done", label: "已办好", means: "done" }],
  },
});
const plain: Definition = {
  format: 6,
  name: "申请",
  summary: "申请",
  prefix: "SQ",
  title: "申请",
  starts: ["community.director"],
  above,
  form: [],
  order: [stage("first"), stage("second"), { name: "done", end: { state: "completed", text: "批准" } }],
};
const lastAnswer = (d: Definition, name: string) => lineOf(d, name).ask?.answers.at(-1);

it("leads a new refusal to an end without approval, which the next refusal shares", () => {
  const d = addAnswer(addAnswer(plain, "first", "refusal"), "second", "refusal");
  const end = d.order[3];
  expect(d.order).toHaveLength(4);
  expect(end?.end?.state).toBe("rejected");
  expect(lastAnswer(d, "first")).toMatchObject({ label: "不同意", means: "refusal", opinion: true, danger: true });
  expect([lastAnswer(d, "first")?.then, lastAnswer(d, "second")?.then]).toEqual([end?.name, end?.name]);
});

it("leads a return to the stage before, and keeps a target that was chosen", () => {
  const d = addAnswer(plain, "second", "return");
  expect(lastAnswer(d, "second")?.then).toBe("first");
  const refusing = withMeaning(d, "second", lastAnswer(d, "second")?.answer ?? "", "refusal");
  expect(lastAnswer(refusing, "second")?.then).toBe("first");
});

it("offers to do without consent only where nobody ever consents", () => {
  const flaw = { code: "consent.missing", message: "", line: "done" };
  expect(lineOf(quickFixOf(plain, flaw)?.mended ?? plain, "done").unapproved).toBeTruthy();
  expect(quickFixOf(addAnswer(plain, "first", "consent"), flaw)).toBeUndefined();
});

it("forgets the target of a hearing when that line is deleted", () => {
  const shown: Line = {
    name: "shown",
    show: { title: "公示", text: "正文", hearing: { who: above, refuses: "done" } },
  };
  const d = { ...plain, order: [shown, ...plain.order] };
  expect(pruneReferences(d, withoutLine(d, "done")).order[0]?.show?.hearing).toEqual({ who: above });
});
