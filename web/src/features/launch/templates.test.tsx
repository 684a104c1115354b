import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Finding } from "../../api/types";
import { FieldTemplate } from "./templates";

it.each([
  ["input.unread", "请先确认「人数」", false],
  ["form.range", "至少 3 人", true],
])("leaves it to the control to say why its text cannot be read (%s)", (code, message, isShown) => {
  const findings: Finding[] = [{ level: "block", code, field: "people", message }];
  const formContext = { stops: [], referrals: [], procedure: { ui: {} }, findings };
  const field = { id: "f_people", fieldPathId: { path: ["people"] }, label: "人数", schema: {} };
  const props = { ...field, rawErrors: [message], registry: { formContext } };

  const page = renderToStaticMarkup(<FieldTemplate {...(props as unknown as Parameters<typeof FieldTemplate>[0])} />);
  expect(page.includes(message)).toBe(isShown);
});

it.each([
  [{}, undefined],
  [{ public: true }, "将向社会公开"],
  [
    { items: { properties: { name: { title: "姓名", public: true }, card: { title: "证件" } } } },
    "其中姓名将向社会公开",
  ],
])("marks what the schema declares public (%j)", (schema, mark) => {
  const formContext = { stops: [], referrals: [], procedure: { ui: {} }, findings: [] };
  const props = { id: "f_people", fieldPathId: { path: ["people"] }, schema, registry: { formContext } };

  const page = renderToStaticMarkup(<FieldTemplate {...(props as unknown as Parameters<typeof FieldTemplate>[0])} />);
  expect(/[^>]*将向社会公开/.exec(page)?.[0]).toBe(mark);
});
