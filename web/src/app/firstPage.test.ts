import { expect, it } from "vitest";
import type { Me } from "../api/types";
import { firstPage, requiredTasks } from "./firstPage";

const first = (role: string, menu: Me["menu"], todo = 0) =>
  firstPage({ posts: [{ role }], menu, counts: { todo }, may: { operate: role === "operator" } } as Me);

it("starts a leader without tasks on the overview, and an administrator on the setup check", () => {
  expect(first("street.head", ["desk", "overview"])).toBe("/overview");
  expect(first("admin", ["desk", "overview", "admin"])).toBe("/admin/setup");
});

it("starts everybody else on the desk", () => {
  expect(first("street.head", ["desk", "overview"], 1)).toBe("/desk");
  expect(first("community.director", ["desk"])).toBe("/desk");
  expect(first("auditor", ["desk", "overview", "admin"])).toBe("/desk");
  expect(first("operator", ["desk", "overview", "ops"], 1)).toBe("/desk");
});

it("starts an operator without tasks on the monitoring page", () => {
  expect(first("operator", ["desk", "overview", "ops"])).toBe("/ops");
});

it("does not count optional tasks as waiting", () => {
  expect(requiredTasks({ todo: 3, optional: 2 } as Me["counts"])).toBe(1);
  expect(requiredTasks({ todo: 3 } as Me["counts"])).toBe(3);
});
