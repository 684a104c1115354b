import { describe, expect, it } from "vitest";
import { addPayment } from "./create";
import { placesOf } from "./order";
import { type Gap, graphOf } from "./picture";
import { isReferredTo } from "./references";
import { addTier, ascend, putTiers, removeTier, splitIntoTiers, tiersOf, titleWith, withApprover } from "./tiers";
import type { Definition, Line, Proof, Stage, Who } from "./types";

const simple = {
  above: { role: "street.head", at: "streets" },
  form: [{ name: "paper", title: "发票", type: "file", only: ["review"] }],
  order: [
    { name: "review", ask: { title: "审核", answers: [{ answer: "agree", means: "consent" }], supplement: {} } },
    { name: "done", end: { state: "completed", text: "已同意" } },
    { name: "again", go: "review" },
  ],
} as Definition;

function sure<T>(value: T | undefined): T {
  if (value === undefined) {
    throw new Error("it is missing");
  }
  return value;
}
const lineAt = (d: Definition, index: number) => sure(placesOf(d)[index]);
const tiersAt = (d: Definition, index = 0) => sure(tiersOf(d, lineAt(d, index)));
const two = splitIntoTiers(simple, lineAt(simple, 0), "主任");
const three = addTier(two, tiersAt(two), "主任");

describe("tiers by amount", () => {
  it("bring their amount, their names and their readers", () => {
    expect(three.form.map((f) => f.title)).toEqual(["发票", "金额"]);
    expect(three.form[0]?.only).toEqual(tiersAt(three).lines.map((l) => l.name));
    expect(tiersAt(three).lines.map((l) => l.ask?.title)).toEqual(["审核", "主任审批", "主任审批"]);
  });

  it("are written as conditions that meet, and open again from each stage", () => {
    const d = putTiers(three, { ...tiersAt(three), limits: [50_000, 2_000_000], startsAtLimit: true });
    const { of } = tiersAt(d);
    expect(d.order.slice(0, 3).map((l) => l.when)).toEqual([
      [{ of, at_least: 50_000, not: true }],
      [
        { of, at_least: 50_000 },
        { of, at_least: 2_000_000, not: true },
      ],
      [{ of, at_least: 2_000_000 }],
    ]);
    const stored = JSON.parse(JSON.stringify(d)) as Definition;
    for (const index of [0, 1, 2]) {
      expect(tiersAt(stored, index)).toMatchObject({ limits: [50_000, 2_000_000], startsAtLimit: true });
    }
  });

  it("are no list if their conditions leave a gap or say more", () => {
    const { of } = tiersAt(two);
    for (const when of [[{ of, more_than: 300_000 }], [{ of, more_than: 200_000, fixed: true }], []]) {
      const d = { ...two, order: two.order.map((l, i) => (i === 1 ? { ...l, when } : l)) };
      expect(tiersOf(d, lineAt(d, 0))).toBeUndefined();
    }
  });

  const reviewWith = (some: Partial<Stage>): Line => ({
    name: "review",
    ask: { ...sure(lineAt(simple, 0).line.ask), ...some },
  });

  it("are named after their approver unless somebody has named them", () => {
    const nameOf = (who: Who) => ({ head: "主任", deputy: "副主任" })[who.role ?? ""];
    const titleAfter = (title: string, role: string) =>
      withApprover(reviewWith({ title, who: { at: "streets", role: "head" } }), { at: "streets", role }, nameOf).ask
        ?.title;
    for (const title of ["主任审批", "审批", "审批 2", "街道审核"]) {
      expect(titleAfter(title, "deputy")).toBe("副主任审批");
    }
    expect(titleAfter("党工委会议决定", "deputy")).toBe("党工委会议决定");
    expect(titleAfter("主任审批", "unknown")).toBe("主任审批");
  });

  it("keep a period that a rule sets", () => {
    const daysUnder = (text: string) => {
      const d = { ...simple, order: [reviewWith({ within: [{ n: 5, unit: "workday" }], basis: { text, tag: "D" } })] };
      return splitIntoTiers(d, lineAt(d, 0)).order[1]?.ask?.within?.[0]?.n;
    };
    expect([daysUnder("本区设定"), daysUnder("《经费管理办法》第五条")]).toEqual([3, 5]);
  });

  it("are not made of a stage that a field, a condition or a return names", () => {
    expect(isReferredTo(simple, "review")).toBe(false);
    const changes: Partial<Definition>[] = [
      { form: [{ name: "sum", title: "核定金额", type: "money", at: "review" }] },
      { order: [...simple.order, { name: "jump", when: [{ of: "review", is: ["agree"] }], go: "done" }] },
      { order: [...simple.order, { ...reviewWith({ back: ["review"] }), name: "later" }] },
    ];
    expect(changes.map((some) => isReferredTo({ ...simple, ...some }, "review"))).toEqual([true, true, true]);
  });

  it("keep their limits ascending", () => {
    expect(ascend([500, 3000, 50_000])).toBe(true);
    expect([300, 500, 50_000, 100_000].filter((limit) => ascend([500, limit, 50_000]))).toEqual([]);
  });

  it("close up when one goes, and the last one applies always", () => {
    const d = removeTier(three, tiersAt(three), "review");
    expect(tiersAt(d).limits).toEqual([2_000_000]);
    expect(d.order.at(-1)?.go).toBe(d.order[0]?.name);
    expect(removeTier(d, tiersAt(d), lineAt(d, 1).name).order[0]?.when).toEqual([]);
  });

  it("are followed by a payment of the cashier", () => {
    const posts = [
      { role: "street.head", name: "街道负责人", level: "street" as const },
      { role: "own.community.出纳", name: "出纳", level: "community" as const },
      { role: "own.street.出纳", name: "出纳", level: "street" as const },
    ];
    expect(addPayment(two, { index: 2 }, posts).order[2]?.ask).toMatchObject({
      title: "出纳付款",
      who: { role: "own.street.出纳", at: "streets" },
      answers: [{ pays: true }],
      supplement: {},
    });
  });

  it("are not asked again after the cashier's return, unless the form names a payee", () => {
    const payment = addPayment(two, { index: 2 }, []).order[2];
    expect(payment?.ask?.supplement?.then).toBe(payment?.name);
    const form = [...two.form, { name: "payee", title: "收款账号", type: "text" as const }];
    expect(addPayment({ ...two, form }, { index: 2 }, []).order[2]?.ask?.supplement).toEqual({});
  });

  it("have their ＋ below the last of them", () => {
    const steps = ["review", "done"].map((id) => ({ id, kind: "task", title: id, phase: "办理" }));
    const edges = [{ from: "review", to: "done" }];
    const picture = { graph: { phases: [{ name: "办理" }], steps, edges }, openings: edges };
    const gaps: Gap[] = [];
    const graph = graphOf(three, picture as NonNullable<Proof["picture"]>, undefined, (gap) => gaps.push(gap));
    graph.edges[0]?.insert?.onClick();
    expect(gaps).toEqual([{ spot: { index: 3 }, label: "在第 3 步之后添加步骤" }]);
    expect(graph.steps.map((s) => s.title)).toEqual(["1 review", "4 done", "5 转到「审核」"]);
  });
});

it("drops the street from the starting title when somebody else is asked", () => {
  expect(titleWith("街道审核", { at: "initiator" })).toBe("审核");
  expect(titleWith("街道审核", { at: "streets" })).toBe("街道审核");
  expect(titleWith("初审", { at: "initiator" })).toBe("初审");
});
