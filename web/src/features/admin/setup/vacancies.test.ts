import { expect, it } from "vitest";
import type { PostNeed } from "../postTypes";
import { proposalsOf, vacanciesOf } from "./vacancies";

function need(role: string, more: Partial<PostNeed> = {}): PostNeed {
  return { role, role_name: role, for: [], filled: false, text: "", vacant: [], ...more };
}

it("asks for each unit that lacks a post, and for the officers last", () => {
  const units = [
    { code: "A", name: "东湖街道" },
    { code: "B", name: "西岭街道" },
  ];
  const posts = [
    need("operator"),
    need("admission.office", { filled: true }),
    need("election.committee", { later: true }),
    need("street.office", { vacant: [{ parent: "青岚区", units }] }),
    need("supervision"),
  ];
  const seats = vacanciesOf({ posts, vacant_officers: ["operator", "auditor"] }, []).flatMap((v) => v.seats);
  expect(seats.map((s) => s.key)).toEqual(["street.office A", "street.office B", "supervision", "operator", "auditor"]);
});

it("offers a further place in the joint review after each choice", () => {
  const setup = { posts: [need("admission.member")], vacant_officers: [] };
  const seats = vacanciesOf(setup, [], { "admission.member": "wang" }).flatMap((v) => v.seats);
  expect(seats.map((s) => s.key)).toEqual(["admission.member", "admission.member 1"]);
});

it("seats those who are proposed for an advised post, says why, and offers a further place", () => {
  const proposed = ["cheng", "xu"].map((user) => ({ user, name: user, posts: [] }));
  const advised = need("district.reader", { later: true, advised: true, why: "查看全区", proposed });
  const setup = { posts: [advised], vacant_officers: [] };
  const chosen = proposalsOf(setup);
  const [vacancy] = vacanciesOf(setup, [], chosen);
  expect(vacancy?.hint).toBe("查看全区。空缺不影响办理");
  expect(vacancy?.seats.map((s) => chosen[s.key]?.user)).toEqual(["cheng", "xu", undefined]);
});
