import { Select } from "antd";
import { type Choice, choice, usePeople } from "../../components/usePeople";
import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { MultiSelectField } from "./controls";
import type { Editing, Who } from "./types";

/** Stands for a unit that has not been chosen yet. Without it the whole district would be meant. */
export const noUnit = { code: "", name: "" };

type Props = Editing<Who> & { label: string };

/** Selects the units that handle a step. If the first one lacks the step's post, a post that it has is used instead. */
export function NamedUnitsInput({ value, onChange, label }: Props) {
  const { posts } = useEditor();
  const units = useDefinitions().data?.units ?? [];
  const chosen = (value.units ?? []).filter((u) => u.code);
  // A unit of another district keeps its name, even where its code means something here.
  const foreign = chosen.filter((u) => !units.some((o) => o.code === u.code && o.name === u.name));
  const keyOf = (u: typeof noUnit) => (foreign.includes(u) ? `?${u.code}` : u.code);
  const choose = (chosenKeys: string[]) => {
    // A template's placeholder gives way to the unit that is chosen for it.
    const keys = chosenKeys.filter((key) => !key.startsWith("??"));
    const named = keys.flatMap((key) => [...foreign, ...units].find((u) => keyOf(u) === key) ?? []);
    const first = units.find((u) => u.code === keys[0]);
    const held = [...(first?.roles ?? []), ...(first?.offices ?? []).map((o) => o.role)];
    const other = posts.find((p) => held.includes(p.role))?.role;
    const role = keys.length === 1 && other && !held.includes(value.role ?? "") ? other : value.role;
    onChange({ ...value, role, units: named.length > 0 ? named.map(({ code, name }) => ({ code, name })) : [noUnit] });
  };
  return (
    <MultiSelectField
      label={`${label}：指定单位`}
      placeholder="选择单位"
      value={chosen.map(keyOf)}
      options={[
        ...foreign.map((u) => ({ value: keyOf(u), label: `${u.name}（请重选）` })),
        ...units.map((u) => ({ value: u.code, label: u.name })),
      ]}
      onChange={choose}
    />
  );
}

/** One person, with the post that takes over when he leaves it. */
export function NamedPersonInput({ value, onChange, label }: Props) {
  const { posts } = useEditor();
  const units = useDefinitions().data?.units ?? [];
  const { people, search, field } = usePeople();
  const found = people.flatMap((person) =>
    person.posts
      .filter((post) => posts.some((p) => p.role === post.role) && units.some((u) => u.code === post.unit))
      .map((post) => ({ person, post, key: JSON.stringify([person.user, post.unit, post.role]) })),
  );
  const title = (role?: string) => posts.find((p) => p.role === role)?.name ?? "";
  const unit = value.units?.[0];
  return (
    <>
      <Select<string, Choice>
        {...field}
        className="def-picks"
        aria-label={`${label}：指定人员`}
        showSearch={{ filterOption: false, onSearch: search }}
        value={value.person?.login ? `${value.person.name}（${unit?.name} ${title(value.role)}）` : undefined}
        options={found.map(({ person, post, key }) =>
          choice(key, person.name, `${post.unit_name} ${title(post.role)}`),
        )}
        onChange={(key: string) => {
          const { person, post } = found.find((f) => f.key === key) ?? {};
          if (person && post) {
            const named = { login: person.user, name: person.name };
            onChange({
              at: "district",
              role: post.role,
              units: [{ code: post.unit, name: post.unit_name }],
              person: named,
            });
          }
        }}
      />
      <span className="muted">该人员离任后，由本岗位人员办理</span>
    </>
  );
}
