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

/**
 * Lists the vacant posts in the order in which they are filled. Operator and auditor come last, because once both are
 * appointed, some other appointments need a second person's approval. The joint review takes several members, so it
 * always offers one more seat than is filled in `chosen`, which is indexed by seat key.
 */
export function vacanciesOf(
  setup: Pick<Setup, "posts" | "vacant_officers">,
  builtIn: BuiltInPost[],
  chosen: Record<string, unknown> = {},
): Vacancy[] {
  const forDistrict = (role: string, name?: string): Vacancy => {
    const post = builtIn.find((p) => p.role === role);
    const seats = [{ key: role, role }];
    let hint = post?.does ?? "";
    if (role === jointReviewer) {
      hint = "参加联审的部门各选一人";
      while (`${seats.at(-1)?.key}` in chosen) {
        seats.push({ key: `${role} ${seats.length}`, role });
      }
    }
    return { name: name ?? post?.name ?? "", hint, seats };
  };
  const needed = setup.posts
    .filter(({ filled, later, role }) => !filled && !later && !setup.vacant_officers.includes(role))
    .map(({ role, role_name, text, vacant }) => {
      const seats = vacant.flatMap((group) => group.units).map((unit) => ({ key: `${role} ${unit.code}`, role, unit }));
      return seats.length > 0 ? { name: role_name, hint: text, seats } : forDistrict(role, role_name);
    });
  return [...needed, ...setup.vacant_officers.map((role) => forDistrict(role))];
}
