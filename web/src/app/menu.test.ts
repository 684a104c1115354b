import { expect, it } from "vitest";
import type { Me } from "../api/types";
import { isAt, isForbidden, menuOf, viewAt } from "./menu";

const user = (menu: Me["menu"], audit = false, role = "") => ({ menu, may: { audit }, active: { role } }) as Me;
const pages = (me: Me) => Object.fromEntries(menuOf(me).map((e) => [e.label, e.views.map((v) => v.to)]));

const everything = user([
  "desk",
  "overview",
  "launch",
  "cases",
  "votes",
  "elections",
  "contracts",
  "lists",
  "notices",
  "registers",
  "ops",
  "burden",
  "indicators",
  "definitions",
  "admin",
]);

it("has seven entries for a user who may open everything", () => {
  expect(Object.keys(pages(everything))).toEqual(["工作台", "办件", "清单和台账", "公告", "统计", "运行监控", "管理"]);
});

it("shows an entry with those of its views that the user has", () => {
  expect(pages(user(["cases", "contracts", "burden", "definitions"]))).toEqual({
    办件: ["/cases", "/contracts"],
    统计: ["/burden"],
    管理: ["/definitions"],
  });
});

it("has the contracts under one entry only", () => {
  expect(pages(everything).清单和台账).toEqual(["/lists", "/registers", "/payments"]);
  const open = menuOf(everything).filter((e) => isAt(e, "/contracts"));
  expect(open.map((e) => e.label)).toEqual(["办件"]);
});

it("shows the log of administration to auditors, and the settings to administrators", () => {
  expect(pages(user(["admin"], true))).toEqual({ 管理: ["/admin/deeds"] });
  expect(pages(user(["admin"])).管理).not.toContain("/admin/deeds");
});

it.each([
  ["/polls", "办件", "表决"],
  ["/polls/XW-BJ-2026-001", "办件", undefined],
  ["/suppliers", "办件", "合同"],
  ["/registers", "清单和台账", "台账"],
  ["/overview", "统计", "总览"],
  ["/burden", "统计", "减负台账"],
  ["/definitions", "管理", "事项设计"],
  ["/admin/templates", "管理", "通知"],
  ["/ops/health", "运行监控", undefined],
  ["/opsx", undefined, undefined],
])("finds the entry and the view of %s", (path, entry, view) => {
  const found = menuOf(everything).find((e) => isAt(e, path));
  expect([found?.label, found && viewAt(found, path)?.label]).toEqual([entry, view]);
});

it("closes the pages that a role has not, and no other", () => {
  const paths = ["/ops", "/ops/health", "/admin/users", "/polls/XW-BJ-2026-001", "/burden", "/desk"];
  const closed = (me: Me) => paths.filter((p) => isForbidden(me, p));
  expect(closed(user(["desk", "cases"]))).toEqual(["/ops", "/ops/health", "/admin/users"]);
  expect(closed(user(["desk", "cases", "ops", "definitions"]))).toEqual(["/admin/users"]);
});

it("opens to an operator the verification of accounts, and no other page of their administration", () => {
  const operator = user(["ops"], false, "operator");
  expect(pages(operator).管理).toEqual(["/admin/checks"]);
  expect(["/admin/checks", "/admin/users"].map((path) => isForbidden(operator, path))).toEqual([false, true]);
  expect(isForbidden(user(["ops"], false, "supervision"), "/admin/checks")).toBe(true);
});
