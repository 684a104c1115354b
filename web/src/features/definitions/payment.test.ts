import { describe, expect, it } from "vitest";
import { addLine } from "./create";
import { withDefaults } from "./defaults";
import { placeOf, putLine } from "./order";
import { moneyRoleOf, proposePayment, withMoneyRole } from "./payment";
import { mapAnswers, pruneReferences, recode } from "./references";
import type { Answer, Definition, Field } from "./types";

const who = { role: "street.office", at: "streets" };
const stage = (name: string, answer: Answer) => ({
  name,
  ask: { title: name, does: name, who, basis: { text: "本区设定", tag: "D" }, answers: [answer] },
});
const form: Field[] = [
  { name: "firm", title: "施工单位", type: "text" },
  { name: "bank", title: "银行账号", type: "text" },
  { name: "ours", title: "付款账号", type: "text" },
  { name: "cost", title: "工程款", type: "money" },
  { name: "actual", title: "实际收款单位", type: "text", at: "cash" },
];
const works = {
  format: 6,
  name: "维修",
  title: "维修",
  above: who,
  form,
  order: [
    stage("review", { answer: "agree", label: "同意", means: "consent" }),
    stage("cash", { answer: "done", label: "已办好", means: "done" }),
  ],
} as Definition;

const stageOf = (d: Definition, name: string) => placeOf(d, name)?.line.ask;
const ticked = (d: Definition, pays?: boolean) => mapAnswers(d, (a, l) => (l.name === "cash" ? { ...a, pays } : a));

describe("the proposal for a payment", () => {
  it("follows the titles, and leaves out the payer's account and what is entered later", () => {
    expect(proposePayment(works, "cash")).toEqual({ amount: "cost", payees: ["actual"], accounts: ["bank"] });
    expect(proposePayment(works, "review").payees).toEqual([]);
  });

  it("takes the account by its type, and the bank apart from it", () => {
    const branch: Field = { name: "branch", title: "开户行", type: "text" };
    const d: Definition = { ...works, form: [branch, { name: "card", title: "打到哪里", type: "account" }, ...form] };
    expect(proposePayment(d, "cash")).toMatchObject({ bank: "branch", accounts: ["card"] });
  });

  it("limits what the payer enters by the earlier amount", () => {
    const d: Definition = { ...works, form: [{ name: "part", title: "首款", type: "money", at: "cash" }, ...form] };
    expect(proposePayment(d, "cash")).toMatchObject({ amount: "part", limit: "cost" });
  });
});

describe("a paying stage", () => {
  it("comes with an amount, which is added if the form has none", () => {
    const [d, name] = addLine({ ...works, form: [] }, { index: 1 }, "pay");
    expect(d.form).toMatchObject([{ type: "money" }]);
    expect(stageOf(d, name)).toMatchObject({ payment: { amount: d.form[0]?.name }, answers: [{ pays: true }] });
  });

  it("is made of any stage by its role, and unmade again", () => {
    const paying = withMoneyRole(works, "cash", "pays");
    expect(stageOf(paying, "cash")).toMatchObject({ payment: { amount: "cost" }, answers: [{ pays: true }] });
    expect(withMoneyRole(paying, "cash", "")).toEqual(works);
  });

  it.each(["", "advises"] as const)("of a template can take the role '%s'", (role) => {
    const template = withMoneyRole(recode(works, "cash", "done", "paid"), "cash", "pays");
    const cash = stageOf(withDefaults(template, withMoneyRole(template, "cash", role)), "cash");
    expect(cash && moneyRoleOf(cash)).toBe(role);
  });

  it("follows the tick of its answer", () => {
    const paying = withDefaults(works, ticked(works, true));
    expect(stageOf(paying, "cash")?.payment?.amount).toBe("cost");
    expect(stageOf(withDefaults(paying, ticked(paying)), "cash")?.payment).toBeUndefined();
  });

  it("of an older format stays as it is until a stage declares its role", () => {
    const old = ticked(works, true);
    const edited = putLine(old, stage("review", { answer: "agree", label: "批准", means: "consent" }));
    expect(stageOf(withDefaults(old, edited), "cash")?.payment).toBeUndefined();
    expect(stageOf(withDefaults(old, withMoneyRole(old, "review", "advises")), "cash")?.payment).toBeDefined();
  });

  it("forgets a deleted field", () => {
    const paying = withMoneyRole(works, "cash", "pays");
    const pruned = pruneReferences(paying, { ...paying, form: form.filter((f) => f.name === "actual") });
    expect(stageOf(pruned, "cash")?.payment).toEqual({ payees: ["actual"], accounts: [] });
  });
});
