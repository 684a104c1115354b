import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { ElectionRow } from "../../api/types";
import { ProgrammeChanges } from "./ProgrammeChanges";

function shown(number: string, day: string): string {
  const rows = [{ case: { number, title: "潮声社区换届选举" }, day, left: 30 }] as ElectionRow[];
  return renderToStaticMarkup(
    <MemoryRouter>
      <ProgrammeChanges rows={rows} cases={["XJ-1"]} day="2026-11-22" />
    </MemoryRouter>,
  );
}

it("names the programme's own elections whose day has moved", () => {
  expect(shown("XJ-1", "2026-11-22")).toBe("");
  expect(shown("XJ-2", "2027-03-21")).toBe("");
  expect(shown("XJ-1", "2027-03-21")).toMatch(/已改期.*3月21日/);
});
