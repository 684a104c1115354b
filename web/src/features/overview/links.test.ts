import { expect, it } from "vitest";
import type { Briefing } from "../../api/types";
import { type Counted, listLink } from "./links";

const briefing = {
  today: "2026-09-17",
  period: { days: { from: "2026-09-01", to: "2026-09-17" }, previous: { from: "2026-08-01", to: "2026-08-17" } },
} as Briefing;

it.each<[Counted, string]>([
  [{ measure: "late" }, "focus=late&held_by=own&area=XW"],
  [
    { measure: "late", previous: true, row: { kind: "admission" } },
    "late_on=2026-08-17&held_by=own&area=XW&kind=admission",
  ],
  [{ measure: "open" }, "open=true&area=XW"],
  [{ measure: "open", row: { unit: "XW-01" } }, "focus=awaited&held_by=own&area=XW-01"],
  [
    { measure: "closed", row: { unit: "XW", itself: true } },
    "closed_from=2026-09-01&closed_to=2026-09-17&held_by=itself&area=XW",
  ],
  [{ measure: "onTime" }, "closed_from=2026-09-01&closed_to=2026-09-17&on_time=true&held_by=own&area=XW"],
  [{ measure: "started", previous: true }, "started_from=2026-08-01&started_to=2026-08-17&area=XW"],
])("opens the cases of %j", (counted, query) => {
  expect(listLink(briefing, "XW", counted)).toBe(`/cases?${query}`);
});
