import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { ElectionBallot, ElectionBoard } from "../../api/types";
import { valueText } from "../../lib/form";
import { Rulings } from "./Rulings";

const counted = [{ result: {}, contests: [{ office: "chair" }] }] as ElectionBallot[];

function shown(ballots: ElectionBallot[], rulings: ElectionBoard["rulings"]): string {
  return renderToStaticMarkup(
    <MemoryRouter>
      <QueryClientProvider client={new QueryClient()}>
        <Rulings board={{ ballots, rulings }} number="XW-XJ-2026-001" />
      </QueryClientProvider>
    </MemoryRouter>,
  );
}

it("offers a complaint from the first result until the election is void", () => {
  expect(shown([], undefined)).toBe("");
  expect(shown(counted, undefined)).toContain("/launch/election-complaint");
  const annulled = shown(counted, [{ case: "XW-WX-2026-001", text: "已经认定无效。", scope: "whole" }]);
  expect(annulled).toContain("/cases/XW-WX-2026-001");
  expect(annulled).not.toContain("/launch/");
});

it("names the void offices in Chinese", () => {
  const offices = { type: "array", items: { oneOf: [{ const: "chair", title: "主任" }] } };
  expect(valueText(offices, ["chair"], "offices", {}, String)).toBe("主任");
});
