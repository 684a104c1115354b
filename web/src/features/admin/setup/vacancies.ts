import type { Person } from "../../../api/types";
import type { BuiltInPost, Setup } from "../postTypes";

/** One appointment that the setup wizard asks for. Without `unit`, it is made in the chosen person's own unit. */
export interface Seat {
  key: string;
  role: string;
  unit?: { code: string; name: string };
}

/**
 * A post that nobody holds, with the appointments that it needs: one for the district, or one per unit that lacks it.
 */
export interface Vacancy {
  name: string;
  /** What the post does, or where it is vacant. */
  hint: string;
  seats: Seat[];
}

const jointReviewer = "admission.member";

/** Returns the key of one of a post's seats in the district, counted from 0. */
const seatKey = (role: string, n: number) => (n === 0 ? role : `${role} ${n}`);

/** Returns the people whom the server proposes for vacant posts, by the key of the seat. */
export function proposalsOf(setup: Pick<Setup, "posts">): Record<string, Person> {
  const seats = setup.posts.flatMap(({ role, proposed }) =>
    (proposed ?? []).map((person, n) => [seatKey(role, n), person] as const),
  );
  return Object.fromEntries(seats);
}

/**
 * Lists the vacant posts in the order in which they are filled. Operator and auditor come last, because once both are
 * appointed, some other appointments need a second person's approval. The joint review and the posts that see all
 * elections take several people, so they always offer one more seat than is filled in `chosen`, which is indexed by
 * seat key.
 */
export function vacanciesOf(
  setup: Pick<Setup, "posts" | "vacant_officers">,
  builtIn: BuiltInPost[],
  chosen: Record<string, unknown> = {},
): Vacancy[] {
  const forDistrict = (role: string, name?: string, why?: string): Vacancy => {
    const post = builtIn.find((p) => p.role === role);
    const seats = [{ key: role, role }];
    const hintForSeveral = role === jointReviewer ? "参加联审的部门各选一人" : why;
    while (hintForSeveral && seatKey(role, seats.length - 1) in chosen) {
      seats.push({ key: seatKey(role, seats.length), role });
    }
    return { name: name ?? post?.name ?? "", hint: hintForSeveral ?? post?.does ?? "", seats };
  };
  const needed = setup.posts
    .filter(({ filled, later, advised }) => !filled && (!later || advised))
    .filter(({ role }) => !setup.vacant_officers.includes(role))
    .map(({ role, role_name, text, vacant, why, advised }) => {
      const seats = vacant.flatMap((group) => group.units).map((unit) => ({ key: `${role} ${unit.code}`, role, unit }));
      const reason = advised ? `${why}。空缺不影响办理` : why;
      return seats.length > 0 ? { name: role_name, hint: text, seats } : forDistrict(role, role_name, reason);
    });
  return [...needed, ...setup.vacant_officers.map((role) => forDistrict(role))];
}
