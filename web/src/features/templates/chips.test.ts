import { expect, it } from "vitest";
import { pieces, toChips, toSource } from "./chips";

const fields = [
  { field: "Name", means: "收信人" },
  { field: "For", means: "代谁办理（没有则空）" },
];

it.each([
  ["{{.Name}}，您{{with .For}}代{{.}}{{end}}有待办", "【收信人】，您〖代【代谁办理】〗有待办"],
  ["{{if .For}}{{.For}}托{{.Name}}{{end}}", "〖【代谁办理】托【收信人】〗"],
  [
    "{{len .Items}}{{range .Items}}{{with .For}}{{.}}{{end}}\n{{end}}",
    "【条数】【逐条列出】〖【代谁办理】〗\n【列完】",
  ],
  ["【星梧区】〖通知〗$&", "【星梧区】〖通知〗$&"],
  ["{{if .For}}代办{{else}}{{.Name}}{{end}}", "{{if .For}}代办{{else}}{{.Name}}{{end}}"],
])("%s is shown with chips and comes back the same", (source, text) => {
  expect(toChips(source, fields)).toBe(text);
  expect(toSource(text, fields)).toBe(source);
});

it("takes only fields for chips, and loses nothing of a text", () => {
  const found = pieces("【区】【【收信人】好", fields);
  expect(found.filter((p) => p.chip)).toEqual([{ at: 4, text: "【收信人】", chip: true }]);
  expect(found.map((p) => p.text).join("")).toBe("【区】【【收信人】好");
});
