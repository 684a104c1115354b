import { expect, it } from "vitest";
import type { DuePost, Person, Post } from "../../api/types";
import { planChange, withChoice } from "./postChanges";

const today = "2026-11-23";
const due = {
  community: "0101",
  role: "community.director",
  elected: "许秀英（00012）",
  leaving: [{ user: "zhao", name: "赵强" }],
} as DuePost;
const post = (id: string, unit: string, role: string, more = {}) => ({ id, unit, role, ...more }) as Post;
const person = (user: string, name: string, ...posts: Post[]) => ({ user, name, posts }) as Person;

it("proposes an account only if it is the one namesake in the community, or has no post", () => {
  const local = person("xu", "许秀英", post("1", "0101", "grid.worker"));
  const elsewhere = person("xu2", "许秀英", post("2", "0202", "grid.worker"));
  const proposed = (...people: Person[]) => planChange(due, people, today).account?.user;
  expect(proposed(elsewhere, local)).toBe("xu");
  expect(proposed(elsewhere, person("new", "许秀英"))).toBe("new");
  expect(proposed(elsewhere)).toBeUndefined();
  expect(proposed(local, { ...local, user: "twin" })).toBeUndefined();
  expect(proposed({ ...local, disabled: true })).toBeUndefined();
});

it("ends only the due post, and says if other duties end with it", () => {
  const ends = (...posts: Post[]) =>
    planChange(due, [person("zhao", "赵强", ...posts)], today).ends.map((e) => [e.post.id, e.otherDuties]);
  expect(
    ends(
      post("past", "0101", due.role, { to: "2021-01-01" }),
      post("due", "0101", due.role),
      post("party", "0101", "party.secretary"),
      post("other", "0202", due.role),
    ),
  ).toEqual([["due", false]]);
  const both = { custom: "c1" };
  expect(ends(post("due", "0101", due.role, both), post("party", "0101", "party.secretary", both))).toEqual([
    ["due", true],
  ]);
});

it("proposes the only eligible person, and of several only the chosen one", () => {
  const among = (...eligible: string[]) => ({ ...due, elected: undefined, eligible });
  expect(withChoice(among("甲")).elected).toBe("甲");
  expect(withChoice(among("甲", "乙")).elected).toBeUndefined();
  expect(withChoice(among("甲", "乙"), "乙").elected).toBe("乙");
  expect(withChoice(due, "乙")).toBe(due);
});
