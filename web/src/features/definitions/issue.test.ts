import { expect, it } from "vitest";
import { addLine, openedToResidents } from "./create";
import { withDefaults } from "./defaults";
import { mapLines, placeOf } from "./order";
import { removeLine } from "./references";
import { lineOf, sample } from "./sample";
import { documentVariablesOf, variablesOf } from "./texts";
import type { Definition } from "./types";

it("issues a document before a refusal on every way to it, signed by the unit that refused", () => {
  const [approving, stage] = addLine(sample, { index: 2 }, "approve");
  const refusalOf = (d: typeof sample) => lineOf(d, stage).ask?.answers[1]?.then;
  const [d, name] = addLine(approving, { index: approving.order.length - 1 }, "issue");
  expect(refusalOf(d)).toBe(name);
  expect(refusalOf(removeLine(d, name))).toBe(refusalOf(approving));

  expect(lineOf(d, name).issue).toMatchObject({
    means: "refusal",
    signed: "{case.refuser}",
    text: expect.stringContaining("{case.reason}"),
  });

  const [direct, letter] = addLine(approving, { index: 3 }, "issue");
  expect(lineOf(direct, letter).issue).toMatchObject({ means: "consent", signed: "{case.approver}" });
});

it("offers private fields and earlier stages in a document's text, but no private field in its title", () => {
  const [d, name] = addLine(sample, { index: 2 }, "issue");
  const at = placeOf(d, name);
  const offered = (at ? documentVariablesOf(d, at) : []).filter((v) => v.offered).map((v) => v.name);
  expect(offered).toEqual(expect.arrayContaining(["phone", "handle.unit", "case.number"]));
  expect(offered).not.toContain("callback.unit");
  expect(variablesOf(d, at).find((v) => v.name === "phone")?.offered).toBe(false);
});

it("offers the reason of a refusal before a refusal, and not before an approval", () => {
  const [approving] = addLine(sample, { index: 2 }, "approve");
  const offersReason = (state: string) => {
    const index = approving.order.findIndex((l) => l.end?.state === state);
    const [d, name] = addLine(approving, { index }, "issue");
    const at = placeOf(d, name);
    return at && documentVariablesOf(d, at).find((v) => v.name === "case.reason")?.offered;
  };
  expect(offersReason("rejected")).toBe(true);
  expect(offersReason("completed")).toBe(false);
});

it("tells residents of a refusal in exactly one letter", () => {
  const closingLetters = (d: typeof sample) => d.order.flatMap((l) => (l.end?.letter ? [l.end.state] : []));
  const [forStaff] = addLine({ ...sample, public: undefined }, { index: 2 }, "approve");
  expect(closingLetters(forStaff)).toEqual([]);

  const opened = openedToResidents(forStaff);
  expect(closingLetters(opened)).toEqual(["rejected"]);
  expect(closingLetters(addLine(openedToResidents(sample), { index: 2 }, "approve")[0])).toEqual(["rejected"]);

  const [withDocument] = addLine(opened, { index: opened.order.length - 1 }, "issue");
  expect(closingLetters(openedToResidents(withDocument))).toEqual([]);
});

it("addresses the closing letters by name when the form gets a field for the name", () => {
  const addressee = (d: Definition) => d.order.find((l) => l.end?.letter)?.end?.letter?.to;
  const titled = (d: Definition, title: string) =>
    withDefaults(d, { ...d, form: [...d.form.filter((f) => f.name !== "who"), { name: "who", title, type: "text" }] });
  const addressedTo = (d: Definition, to: string | undefined) =>
    mapLines(d, (l) => (l.end?.letter ? { ...l, end: { ...l.end, letter: { to } } } : l));

  const [opened] = addLine(openedToResidents(sample), { index: 2 }, "approve");
  expect(addressee(titled(opened, "住址"))).toBeUndefined();

  const named = titled(opened, "姓名");
  expect(addressee(named)).toBe("{who}");
  expect(addressee(titled(named, "户主"))).toBe("{who}");

  // What the user has written or cleared stays.
  expect(addressee(titled(addressedTo(opened, "各位居民"), "姓名"))).toBe("各位居民");
  expect(addressee(titled(addressedTo(named, undefined), "申请人姓名"))).toBeUndefined();

  // A title is typed word by word.
  const begun = titled(opened, "申请人");
  expect(addressee(begun)).toBe("{who}");
  expect(addressee(titled(begun, "申请人姓名"))).toBe("{who}");
  expect(addressee(titled(begun, "申请人住址"))).toBeUndefined();
});
