import { expect, it } from "vitest";
import type { Me } from "../api/types";
import { bottomOf, isAt, isForbidden, menuOf } from "./menu";

const bottom = (menu: Me["menu"]) => bottomOf(menuOf({ menu } as Me)).map((e) => e.key);

it("keeps the role's own page among the four of a phone", () => {
  expect(bottom(["desk", "launch", "cases", "votes", "lists", "notices"])).toEqual([
    "desk",
    "launch",
    "cases",
    "votes",
  ]);
  expect(bottom(["desk", "cases", "votes", "lists", "notices", "ops"])).toEqual(["desk", "cases", "votes", "ops"]);
  expect(bottom(["desk", "cases", "votes", "lists", "notices", "ops", "admin"])).toEqual([
    "desk",
    "cases",
    "votes",
    "admin",
  ]);
});

it("needs no 更多 for a fifth entry", () => {
  expect(bottom(["desk", "cases", "lists", "notices", "deadlines"])).toHaveLength(5);
});

it("knows which entry a page belongs to", () => {
  const menu = menuOf({ menu: ["ops"] } as unknown as Me);
  const at = ["/ops", "/ops/health", "/opsx", "/"].map((path) => menu.map((e) => isAt(e, path)));
  expect(at).toEqual([[true], [true], [false], [false]]);
});

it("closes the pages that a role has not, and no other", () => {
  const clerk = { menu: ["desk", "cases"] } as unknown as Me;
  const watcher = { menu: ["desk", "cases", "ops"] } as unknown as Me;
  const pages = ["/ops", "/ops/health", "/admin/users", "/polls/XW-BJ-2026-001", "/reports", "/desk"];
  expect(pages.filter((p) => isForbidden(clerk, p))).toEqual(["/ops", "/ops/health", "/admin/users"]);
  expect(pages.filter((p) => isForbidden(watcher, p))).toEqual(["/admin/users"]);
});
