import { expect, it } from "vitest";
import type { Person, Post } from "../../api/types";
import { type TargetHints, targetOptions } from "./TargetSelect";

const post = (unit: string, unit_name: string, role: string, role_name: string) =>
  ({ id: unit + role, unit, unit_name, role, role_name, from: "2026-01-01" }) as Post;
const people: Person[] = [
  { user: "jin", name: "示例-金街", posts: [post("XW-01", "梧桐里街道", "street.office", "街道经办")] },
  {
    user: "li",
    name: "示例-李",
    posts: [
      post("XW-01", "梧桐里街道", "street.head", "街道负责人"),
      post("0101", "桂花社区", "community.secretary", "社区书记"),
    ],
  },
];
const labels = (text: string, hints?: TargetHints) =>
  targetOptions(people, text, hints).map((g) => [g.label, ...(g.options ?? []).map((o) => o.label)]);

it("offers the posts before the people, and a person in each of his units", () => {
  expect(labels("")).toEqual([
    ["岗位", "街道经办（梧桐里街道）", "街道负责人（梧桐里街道）", "社区书记（桂花社区）"],
    ["人员", "示例-金街（梧桐里街道 街道经办）", "示例-李（梧桐里街道 街道负责人）", "示例-李（桂花社区 社区书记）"],
  ]);
});

it("offers a post only to those who type its name", () => {
  expect(labels("梧桐里　经办")[0]).toEqual(["岗位", "街道经办（梧桐里街道）"]);
  expect(labels("示例-金街")[0]?.[0]).toBe("人员");
});

it("begins with the unit of the task", () => {
  const [first, ...others] = labels("", { near: "0101" });
  expect(first).toEqual(["桂花社区", "社区书记（桂花社区）", "示例-李（桂花社区 社区书记）"]);
  expect(others.flat().join()).not.toContain("桂花社区");
});

it("offers those who decide no case only for a copy", () => {
  const auditors = [{ user: "shen", name: "示例-沈", posts: [post("XW-SJ", "区审计局", "auditor", "审计")] }];
  expect(targetOptions(auditors, "")).toEqual([]);
  expect(targetOptions(auditors, "", { isCopy: true })).toHaveLength(2);
});

it("leaves out whoever hands the task on, and the posts that only he holds", () => {
  expect(labels("", { without: "li" })).toEqual([
    ["岗位", "街道经办（梧桐里街道）"],
    ["人员", "示例-金街（梧桐里街道 街道经办）"],
  ]);
});

it("offers a custom post once, in a role to which a task can go", () => {
  const custom = (title: string, ...roles: string[]): Person => ({
    user: title,
    name: title,
    posts: roles.map((role) => ({ ...post("XW-01", "梧桐里街道", role, title), custom: title })),
  });
  const staff = [
    custom("书记", "unit.reader", "own.street.书记"),
    custom("科长", "street.office", "own.street.科长"),
    custom("科员", "assistant", "street.party"),
    custom("顾问", "unit.reader"),
  ];
  const roles = targetOptions(staff, "")[0]?.options?.map((o) => JSON.parse(o.value ?? "")[1]);
  expect(roles).toEqual(["own.street.书记", "own.street.科长", "street.party"]);
});
