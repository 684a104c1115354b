import { describe, expect, it } from "vitest";
import { type Gap, graphOf, start, unfinished } from "./orderGraph";
import { withTarget } from "./references";
import type { Answer, Definition, Line } from "./types";

const ask = (name: string, targets: (string | undefined)[] = [undefined], back?: string[]) =>
  ({
    name,
    ask: { title: name, back, answers: targets.map((to) => withTarget<Answer>({ answer: "a", label: "办" }, to)) },
  }) as Line;
const done: Line = { name: "done", end: { state: "completed", text: "办完" } };
const draft = (...order: Line[]) => ({ starts: [], order }) as unknown as Definition;
const edgesOf = (d: Definition) => graphOf(d, []).edges.map((e) => `${e.from} ${e.back ? "back to" : "to"} ${e.to}`);

describe("the graph of a draft", () => {
  it("follows answers and returns, and sets a detour aside", () => {
    const d = draft(
      ask("check", [undefined, "mend"]),
      ask("decide", [undefined], ["check"]),
      done,
      ask("mend", ["back"]),
    );
    expect(edgesOf(d)).toEqual([
      `${start} to check`,
      "check to decide",
      "check to mend",
      "decide to done",
      "decide back to check",
      "mend back to check",
    ]);
    expect(graphOf(d, []).steps.flatMap((s) => (s.aside ? s.id : []))).toEqual(["mend"]);
  });

  it("has a ＋ for each gap that a case passes, also in an empty lane", () => {
    const gaps: Gap[] = [];
    const d = draft({ name: "both", side: [{ do: [ask("left")] }, { do: [] }] }, done);
    const { edges } = graphOf(d, [], (gap) => gaps.push(gap));
    for (const edge of edges) {
      edge.insert?.onClick();
    }
    expect(edges.map((e, i) => [e.to, gaps[i]?.spot])).toEqual([
      ["both", { index: 0 }],
      ["left", { parent: "both", lane: 0, index: 0 }],
      ["done", { parent: "both", lane: 1, index: 0 }],
      ["done", { parent: "both", lane: 0, index: 1 }],
    ]);
  });

  it("draws a jump as arrows, and lists it", () => {
    const when = [{ of: "urgent", is: ["yes"] }];
    const jumps: Line[] = [
      { name: "skip", when, go: "done" },
      { name: "never", when, go: "check" },
    ];
    const d = draft(ask("check"), ...jumps, ask("decide"), { name: "on", go: "done" }, done);
    d.form = [{ name: "urgent", title: "紧急", type: "yes" }];
    expect(graphOf(d, []).steps.find((s) => s.id === "skip")?.title).toMatch(/^2 勾了「紧急」的到/);
    expect(edgesOf(d)).toEqual([`${start} to check`, "check to decide", "check to done", "decide to done"]);
    expect(graphOf(d, []).steps.flatMap((s) => (s.optional ? s.id : []))).toEqual(["skip", "never", "on"]);
    expect(edgesOf(draft({ name: "circle", go: "circle" }))).toEqual([]);
  });

  it("shows where an order without an ending stops", () => {
    expect(edgesOf(draft())).toEqual([`${start} to ${unfinished}`]);
    expect(graphOf(draft(ask("check")), []).steps.at(-1)?.id).toBe(unfinished);
  });
});
