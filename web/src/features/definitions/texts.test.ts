import { describe, expect, it } from "vitest";
import { base64Of, printable } from "./decode";
import { changed, newHistory, redone, undone } from "./history";
import { layoutOf } from "./layout";
import { placeOf } from "./order";
import { sample } from "./sample";
import { toChips, toSource, variablesOf } from "./texts";

describe("a text", () => {
  it("shows variables by their titles, and is stored as it was", () => {
    const twins = { ...sample, form: [...sample.form, { name: "other", title: "类别", type: "text" as const }] };
    const variables = variablesOf(twins, placeOf(twins, "done"));
    const source = "【通知】{topic}{other}，{place}：{callback}";
    expect(toChips(source, variables)).toBe("【通知】【类别】【类别 2】，【位置·门牌】：【callback的答复】");
    expect(toSource(toChips(source, variables), variables)).toBe(source);
  });

  it("is offered nothing secret or still to come, and a title only what every case has", () => {
    const offered = (line?: string) =>
      variablesOf(sample, placeOf(sample, line)).flatMap((v) => (v.offered ? v.name : []));
    expect(offered("replied")).toEqual(["topic", "place", "handle", "case.filer"]);
    expect(offered()).toEqual(["topic", "case.filer"]);
  });

  it("loses what a paste brings along unseen", () => {
    expect(printable("\ufeff甲\u000b\u202e乙\n丙")).toBe("甲乙\n丙");
  });
});

it("sends a file byte for byte, whatever its encoding", () => {
  expect(base64Of(Uint8Array.from([0xb1, 0xa8, 0xca, 0xc2, 13, 10]))).toBe("sajKwg0K");
});

it("undoes what was typed into one field as a whole", () => {
  const typed = changed(changed(changed(newHistory(""), "甲", "name"), "甲乙", "name"), "甲乙丙", "help");
  expect(undone(typed).present).toBe("甲乙");
  expect(undone(undone(typed)).present).toBe("");
  expect(redone(undone(typed)).present).toBe("甲乙丙");
  expect(changed(undone(typed), "丁").future).toEqual([]);
});

it("previews a field only with the choices for which it is asked", () => {
  const form = sample.form.map((f) => (f.when ? { ...f, when: [{ of: "topic", is: ["紧急"], not: true }] } : f));
  expect(layoutOf({ ...sample, form }).ui.when).toEqual({ place: { topic: ["路灯", "投诉"] } });
});
