import { describe, expect, it } from "vitest";
import { withMethod } from "./computed";
import { putPlaces } from "./decimals";
import { putChoice } from "./references";
import { sample } from "./sample";
import type { Definition, Field } from "./types";

const field = (name: string, type: Field["type"], more?: Partial<Field>): Field => ({
  name,
  title: name,
  type,
  ...more,
});
const withFields = (...form: Field[]): Definition => ({ ...sample, form: [...sample.form, ...form] });

describe("a computed field", () => {
  it("begins with the nearest fields that fit, at the stage of the latest", () => {
    const share = field("share", "money");
    const d = withFields(
      field("income", "money"),
      field("heads", "number", { at: "callback" }),
      share,
      field("later", "number"),
    );
    expect(withMethod(d, share, "quotient")).toMatchObject({
      at: "callback",
      computed: { op: "quotient", of: ["income", "heads"] },
    });
    expect(withMethod(d, share, "difference").computed?.of).toEqual(["income"]);
  });

  it("has bands that follow a renamed choice and a change of decimal places", () => {
    const rate = field("rate", "number", {
      computed: { op: "bands", bands: [{ when: [{ of: "topic", is: ["停水"] }], value: 3 }] },
    });
    const d = putPlaces(putChoice(withFields(rate), "topic", 0, { title: "断水", group: "紧急" }), rate, 1);
    expect(d.form.at(-1)?.computed?.bands).toEqual([{ when: [{ of: "topic", is: ["断水"] }], value: 30 }]);
  });
});
