import { Select } from "antd";
import type { ActionOffer, Person, Post } from "../../api/types";
import type { ActInput } from "../../components/useAct";
import { type Choice, choice, personChoice, usePeople } from "../../components/usePeople";

type Target = NonNullable<ActInput["target"]>;

/** Whom the list begins with, and whom it leaves out. */
export interface TargetHints {
  /** The unit that holds the task. */
  near?: string;
  /** The login of whoever hands the task on. */
  without?: string;
  /** The recipient only reads the case, so it may be somebody who decides none. */
  isCopy?: boolean;
}

interface Props extends TargetHints {
  value: ActInput["target"];
  onChange: (target: ActInput["target"]) => void;
  /** Restricts the choice to one post at certain levels, for an answer that assigns the case to somebody (派单). */
  only?: ActionOffer["needs"]["to"];
}

/**
 * Selects who receives a task: a post (a role in an organisational unit), or one person by name. A post is the better
 * choice, because the task then does not depend on one person being there.
 */
export function TargetSelect({ value, onChange, only, ...hints }: Props) {
  const { people, text, search, field } = usePeople(only, hints.near);
  return (
    <div className="field">
      <label className="field-label" htmlFor="target">
        接收人 <span className="must">必须选择</span>
      </label>
      <Select<string, Choice>
        {...field}
        id="target"
        showSearch={{ filterOption: false, onSearch: search }}
        value={value && keyOf(value)}
        options={targetOptions(people, text, { ...hints, role: only?.role })}
        onChange={(key: string) => onChange(targetOf(key))}
        style={{ width: "100%" }}
      />
    </div>
  );
}

const keyOf = ({ unit, role, user }: Target) => JSON.stringify([unit, role ?? "", user ?? ""]);

function targetOf(key: string): Target {
  const [unit, role, user]: [string, string, string] = JSON.parse(key);
  return user ? { unit, user } : { unit, role };
}

/** The roles in which somebody only reads, drafts or acts by name. No task can go to them. */
const unaddressed = ["assistant", "unit.reader", "district.reader", "member", "purchase.agent"];

/** The roles that run or examine the system, and decide no case. */
const watching = ["admin", "operator", "auditor"];

/** Returns the one row of each post to which a task can go. A custom post has a row for each duty, and its own counts. */
function addressedPosts({ posts }: Person): Person["posts"] {
  const rows = posts.filter((p) => !unaddressed.includes(p.role));
  const isOwn = (p: Post) => p.role.startsWith("own.");
  return rows.filter((row) => {
    const duties = row.custom ? rows.filter((p) => p.custom === row.custom && p.unit === row.unit) : [row];
    return row === (duties.find(isOwn) ?? duties[0]);
  });
}

/**
 * The posts that a text names, and then the people whom it finds, each in every unit where he has a post. Those of the
 * task's unit come before all others. `role` is one that the action asks for.
 */
export function targetOptions(people: Person[], text: string, hints: TargetHints & { role?: string } = {}): Choice[] {
  const { near, without, isCopy } = hints;
  const words = text.normalize("NFKC").toLowerCase().split(/\s+/);
  const posts = new Map<string, Choice>();
  const persons = new Map<string, Choice>();
  const held = people
    .filter((p) => p.user !== without)
    .flatMap((person) => person.posts.map((post) => ({ person, post })))
    .filter(({ post }) => isCopy || post.role === hints.role || !watching.includes(post.role));
  for (const { person, post } of held) {
    const { unit, role, unit_name, role_name } = post;
    const asPost = keyOf({ unit, role });
    const isNamed = words.every((word) => `${unit_name} ${role_name}`.toLowerCase().includes(word));
    if (isNamed && addressedPosts(person).includes(post)) {
      posts.set(asPost, choice(asPost, role_name, unit_name));
    }
    const asPerson = keyOf({ unit, user: person.user });
    persons.set(asPerson, personChoice({ ...person, posts: person.posts.filter((p) => p.unit === unit) }, asPerson));
  }

  const isNear = (c: Choice) => c.value !== undefined && targetOf(c.value).unit === near;
  const nearName = held.find(({ post }) => post.unit === near)?.post.unit_name ?? "";
  return [
    { label: nearName, options: [...posts.values(), ...persons.values()].filter(isNear) },
    { label: "岗位", options: [...posts.values()].filter((c) => !isNear(c)) },
    { label: "人员", options: [...persons.values()].filter((c) => !isNear(c)) },
  ].filter((g) => g.options.length > 0);
}
