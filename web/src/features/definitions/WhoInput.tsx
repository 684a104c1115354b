import { useEditor } from "./context";
import { SelectField } from "./controls";
import { namedOptions, optionsOf } from "./labels";
import { fieldOf, type Placed } from "./order";
import type { Editing, Option, Post, Who } from "./types";

export const postOptions = (posts: Post[]): Option[] => posts.map((p) => ({ value: p.role, label: p.name }));

const places = optionsOf({ initiator: "发起单位", communities: "所在社区", streets: "所在街道", district: "全区" });
const homes: Record<string, string> = { community: "communities", street: "streets" };
const usual: Record<string, string> = {
  community: "community.director",
  street: "street.office",
  department: "department.clerk",
};

/** A post and where to look for it. Whichever is chosen, the other follows, so that somebody is there. Outside of a line only the four places that need no case can be chosen. */
export function WhoInput({ value, onChange, label, at }: Editing<Who> & { label: string; at?: Placed }) {
  const { d, posts } = useEditor();
  const each = fieldOf(d, at?.within.find((p) => p.line.each)?.line.each?.of);
  const named = at ? namedOptions(d) : [];
  const fields = at ? d.form.filter((f) => f.type === "unit") : [];
  const isNamed = (where: string) => named.some((o) => o.value === where);
  const levelOf = (role?: string) => posts.find((p) => p.role === role)?.level ?? "";
  const levels: Record<string, string | undefined> = {
    initiator: levelOf(d.starts[0]),
    communities: "community",
    streets: "street",
    unit: each?.level,
  };
  const levelAt = (where: string) => levels[where] ?? fieldOf(d, where)?.level;
  const goTo = (where: string) => {
    const level = levelAt(where);
    const role = level && level !== levelOf(value.role) ? usual[level] : value.role;
    onChange(isNamed(where) ? { at: where } : { at: where, role });
  };
  return (
    <>
      <SelectField
        label={`${label}：哪里的`}
        value={value.at}
        options={[
          ...(each ? [{ value: "unit", label: "这个单位" }] : []),
          ...places,
          ...fields.map((f) => ({ value: f.name, label: `「${f.title}」所选单位` })),
          ...named,
        ]}
        onChange={goTo}
      />
      {!isNamed(value.at) && (
        <>
          <span>的</span>
          <SelectField
            label={`${label}：岗位`}
            value={value.role}
            options={postOptions(posts)}
            onChange={(role) => {
              const stays = levelAt(value.at) === levelOf(role) || levelOf(role) === levelOf(value.role);
              onChange({ role, at: stays ? value.at : (homes[levelOf(role)] ?? "district") });
            }}
          />
        </>
      )}
    </>
  );
}
