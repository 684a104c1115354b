import { describe, expect, it } from "vitest";
import {
  changesOf,
  copyForm,
  type FieldSchema,
  type FormHints,
  fittingChoices,
  formToEdit,
  formToSend,
  isAsked,
  linesOf,
  sectionsOf,
  subjectOf,
  valueText,
  withUsualChoices,
  withDefaults,
} from "./form";

const schema: FieldSchema = {
  type: "object",
  required: ["title", "content", "start", "communities", "fen"],
  properties: {
    title: { type: "string", title: "事项" },
    content: { type: "string", title: "社区工作内容" },
    term: { type: "string", title: "类型", oneOf: [{ const: "temporary", title: "临时" }] },
    start: { type: "string", format: "date", title: "期望开始" },
    communities: { type: "array", title: "涉及社区", items: { type: "string" } },
    fen: { type: "integer", title: "每社区经费（元）" },
    demands: {
      type: "object",
      properties: { plaque: { type: "boolean", title: "挂牌" }, body: { type: "boolean", title: "设立机构" } },
    },
    extra: { type: "string", title: "补充" },
  },
};
const hints: FormHints = {
  sections: [
    { title: "事项", fields: ["title", "content", "unknown"] },
    { title: "时间", fields: ["term", "start"] },
  ],
  widgets: { content: "textarea", fen: "money", communities: "units:community" },
  when: { extra: { term: ["long_term"] }, start: { title: true } },
};
const unit = (code: string) => ({ "0101": "槐荫社区", "0102": "石榴巷社区" })[code] ?? code;

describe("sections", () => {
  it("puts every field into exactly one section", () => {
    const sections = sectionsOf(schema, hints);
    expect(sections.map((s) => s.title)).toEqual(["事项", "时间", "其他"]);
    expect(sections.flatMap((s) => s.fields).sort()).toEqual(Object.keys(schema.properties ?? {}).sort());
  });
  it("leaves out a hidden field", () => {
    const fields = sectionsOf(schema, { widgets: { fen: "hidden" } }).flatMap((s) => s.fields);
    expect(fields).toContain("title");
    expect(fields).not.toContain("fen");
  });
  it("works without hints", () => expect(sectionsOf(schema, {})).toHaveLength(1));
});

describe("conditions", () => {
  it("asks only for what applies", () => {
    expect(isAsked("extra", { term: "temporary" }, hints)).toBe(false);
    expect(isAsked("extra", { term: "long_term" }, hints)).toBe(true);
    expect(isAsked("start", { title: "" }, hints)).toBe(false);
    expect(isAsked("start", { title: "事" }, hints)).toBe(true);
    expect(isAsked("content", {}, hints)).toBe(true);
    const unlessLots = { when: { ceiling: { lots: null } } };
    expect([undefined, [], [{ title: "助餐" }]].map((lots) => isAsked("ceiling", { lots }, unlessLots))).toEqual([
      true,
      true,
      false,
    ]);
  });
  it("neither asks for nor sends what a later stage asks for", () => {
    const now: FormHints = { later: ["start"], settled: ["title"] };
    expect(formToSend({ title: "事", start: "2026-09-01" }, now)).toEqual({ title: "事" });
  });
});

describe("values", () => {
  it.each([
    ["fen", 960000, "9,600.00 元"],
    ["fen", 0, "0.00 元"],
    ["communities", ["0101", "0102", "09"], "槐荫社区、石榴巷社区、09"],
    ["term", "temporary", "临时"],
    ["start", "2026-10-26", "2026年10月26日（周一）"],
    ["demands", { plaque: true }, "挂牌"],
    ["demands", { plaque: false }, "无"],
    ["title", undefined, ""],
  ])("%s", (field, value, text) =>
    expect(valueText(schema.properties?.[field] ?? {}, value, field, hints.widgets ?? {}, unit)).toBe(text),
  );
  it("writes a list of items line by line", () => {
    const changes: FieldSchema = {
      type: "array",
      items: {
        properties: {
          op: { type: "string", title: "方式", oneOf: [{ const: "add", title: "增加" }] },
          item: {
            type: "object",
            properties: { no: { type: "string", title: "序号" }, title: { type: "string", title: "名称" } },
          },
        },
      },
    };
    expect(valueText(changes, [{ op: "add", item: { no: "", title: "甲" } }], "changes", {}, unit)).toBe(
      "1. 方式：增加；名称：甲",
    );
    const offers: FieldSchema = {
      type: "array",
      items: { type: "object", properties: { price: { type: "integer", title: "报价" } } },
    };
    expect(valueText(offers, [{ price: 90_000_000 }], "offers", { "offers.price": "money" }, unit)).toBe(
      "1. 报价：900,000.00 元",
    );
    expect(valueText({ type: "string" }, "0101", "home", { home: "unit:community" }, unit)).toBe("槐荫社区");
  });
  it("lists lines in the order asked for and skips unknown fields", () => {
    const lines = linesOf(["fen", "unknown", "content"], schema, hints, { fen: 5, content: "入户" }, unit);
    expect(lines.map((l) => [l.title, l.text, l.long])).toEqual([
      ["每社区经费（元）", "0.05 元", false],
      ["社区工作内容", "入户", true],
    ]);
  });
});

describe("defaults", () => {
  const defaults: FieldSchema = {
    properties: {
      term: { type: "string", default: "temporary" },
      demands: { type: "object", properties: { plaque: { type: "boolean", default: false } } },
      title: { type: "string" },
    },
  };
  it("fills in what is missing only", () => {
    expect(withDefaults(defaults, {})).toEqual({ term: "temporary", demands: { plaque: false } });
    expect(withDefaults(defaults, { term: "long_term", demands: { plaque: true } })).toEqual({
      term: "long_term",
      demands: { plaque: true },
    });
  });
  it("sends neither empty values nor what is not asked for", () =>
    expect(
      formToSend({ title: "", fen: 0, term: "temporary", extra: "x", start: undefined, communities: [] }, hints),
    ).toEqual({
      fen: 0,
      term: "temporary",
    }));
});

it("says what differs between two wordings, as a person reads both", () => {
  const properties = { legal: { title: "依据" }, fen: { title: "经费" }, start: { title: "开始", format: "date" } };
  const was = { legal: "通知", fen: 960_000, start: "2026-11-16" };
  const now = { fen: 1_200_000, start: "2026-11-16", legal: "通知" };
  expect(changesOf({ properties }, { widgets: { fen: "money" } }, was, now, (code) => code)).toEqual([
    { field: "fen", title: "经费", before: "9,600.00 元", after: "12,000.00 元" },
  ]);
  expect(changesOf({ properties }, {}, {}, { legal: "通知" }, (code) => code)).toMatchObject([{ before: "" }]);
  const urgent = { properties: { urgent: { type: "boolean", default: false } } };
  expect(changesOf(urgent, {}, {}, { urgent: false }, (code) => code)).toEqual([]);
});

it("gives a stored form defaults only in the fields that are yet to be entered", () => {
  const ticked = { type: "boolean", default: true };
  const schema = { properties: { revisable: ticked, parking: ticked, held: ticked } };
  const ui = { when: { parking: { counting: "owner" } } };
  expect(formToEdit(schema, ui, { counting: "owner" })).toEqual({ counting: "owner" });
  expect(formToEdit(schema, ui, {}, ["held"])).toEqual({ parking: true, held: true });
  expect(changesOf(schema, {}, {}, { revisable: true }, String)).toMatchObject([{ before: "否", after: "是" }]);
  expect(changesOf(schema, {}, {}, { revisable: false }, String)).toEqual([]);
});

it("reads an omitted field of a stored form as the schema says", () => {
  const schema = { properties: { hidden: { type: "boolean", default: true, whenAbsent: true } } };
  expect(formToEdit(schema, {}, {})).toEqual({ hidden: true });
  expect(changesOf(schema, {}, {}, { hidden: true }, String)).toEqual([]);
  expect(changesOf(schema, {}, {}, { hidden: false }, String)).toMatchObject([{ before: "是", after: "否" }]);
});

it("lists an entered 0 as a change", () => {
  const schema = { properties: { advance: { type: "integer" } } };
  expect(changesOf(schema, {}, {}, { advance: 0 }, String)).toMatchObject([{ before: "", after: "0" }]);
});

it("names only the units that a change removes or adds", () => {
  const schema = { properties: { communities: { title: "涉及社区", type: "array" } } };
  const changed = (communities: string[]) =>
    changesOf(
      schema,
      { widgets: { communities: "units:community" } },
      { communities: ["甲", "乙", "丙"] },
      { communities },
      String,
    );
  expect(changed(["甲", "乙"])).toMatchObject([{ before: "丙", after: "其余 2 个不变" }]);
  expect(changed(["甲", "丁"])).toMatchObject([{ before: "乙、丙", after: "增加丁；其余 1 个不变" }]);
});

describe("a copy of an application", () => {
  it("leaves out days, what is named, and what the form does not know", () => {
    const form = { title: "摸底", start: "2026-11-16", fen: 5, extra: "见附件", demands: { plaque: false }, gone: 1 };
    expect(copyForm(schema, form, ["extra"])).toEqual({ title: "摸底", fen: 5, demands: { plaque: false } });
  });
});

describe("subjectOf", () => {
  it.each([
    [{ title: "２０２７ 年度劳动力抽样调查" }, "劳动力抽样调查"],
    [{ estate: "听雨花园", title: "雨污分流管网改造" }, "听雨花园"],
    [{ title: "调查" }, ""],
    [{}, ""],
  ])("finds %o by %s", (form, words) => {
    expect(subjectOf(form)).toBe(words);
  });
});

describe("fields that follow from another", () => {
  const hints: FormHints = {
    choices: {
      rule: { by: "kind", of: { owners: ["law"], residents: ["usual", "local"] }, needs: { local: "share" } },
    },
    figures: { share: 0 },
    when: { proxy: { kind: "residents" } },
  };

  it("offers the choices that fit, and a local one only where its figure is set", () => {
    expect(fittingChoices("rule", { kind: "owners" }, hints)).toEqual(["law"]);
    expect(fittingChoices("rule", { kind: "residents" }, hints)).toEqual(["usual"]);
    expect(fittingChoices("rule", { kind: "residents" }, { ...hints, figures: { share: 3 } })).toEqual([
      "usual",
      "local",
    ]);
    expect(fittingChoices("kind", { kind: "owners" }, hints)).toBeUndefined();
  });

  it("takes the usual choice only when the deciding field changes", () => {
    const chosen = { kind: "residents", rule: "local" };
    expect(withUsualChoices(chosen, { ...chosen, kind: "owners" }, hints).rule).toBe("law");
    expect(withUsualChoices(chosen, { ...chosen, title: "车棚" }, hints).rule).toBe("local");
  });

  it("leaves out a hidden field, and sends the chosen value of a shown one", () => {
    expect(formToSend({ kind: "owners", proxy: false }, hints)).toEqual({ kind: "owners" });
    expect(formToSend({ kind: "residents", proxy: false }, hints).proxy).toBe(false);
  });
});
