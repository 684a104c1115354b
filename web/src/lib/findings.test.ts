import { expect, it } from "vitest";
import type { Finding } from "../api/types";
import { currentFindings, stillRefused, withMissingFields } from "./findings";

it("holds nothing against a field that was changed after the check", () => {
  const block = (field: string, more = {}) => ({ level: "block" as const, code: field, field, message: "", ...more });
  const stay = [block("rows.1.name"), block("title", { stops: true }), block("title", { level: "warn" }), block("")];
  const found = [block("title"), block("rows.0.name"), ...stay];
  const judged = { rows: [{ name: "" }, { name: "" }] };
  expect(currentFindings(found, judged, judged)).toEqual(found);
  expect(currentFindings(found, judged, { title: "公约", rows: [{ name: "甲" }, { name: "" }] })).toEqual(stay);
});

it("forgets what the server refused at a field once the field is changed", () => {
  const refused = [{ path: "form.day" }, { path: "form.people.0.name" }, { path: "opinion" }];
  const sent = { day: "2026-11-15", people: [{ name: "甲" }] };
  expect(stillRefused(refused, sent, sent)).toEqual(refused);
  expect(stillRefused(refused, sent, { ...sent, day: "2026-12-06" })).toEqual(refused.slice(1));
  expect(stillRefused(refused, sent, { ...sent, people: [] })).toEqual([refused[0], refused[2]]);
});

it("counts each field that the server misses once, in place of the findings about it", () => {
  const block = (code: string, field: string): Finding => ({ level: "block", code, field, message: "" });
  const findings = [block("form.required", "people"), block("election.late", "day")];
  const missing = [block("form.missing", "people.0.sex"), block("form.missing", "people.1.sex")];
  const fields = (people: object[]) =>
    withMissingFields(findings, { required: [], missing }, { day: "2027-03-01", people }).map((f) => f.field);

  expect(fields([{}, {}])).toEqual(["day", "people.0.sex", "people.1.sex"]);
  expect(fields([{ sex: "female" }, {}])).toEqual(["day", "people.1.sex"]);
  expect(withMissingFields(findings, undefined, {})).toEqual(findings);
});
