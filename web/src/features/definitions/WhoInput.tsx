import { useEditor } from "./context";
import { SelectField } from "./controls";
import { namedOptions, optionsOf } from "./labels";
import { NamedPersonInput, NamedUnitsInput, noUnit } from "./NamedInput";
import { fieldOf, type Placed } from "./order";
import { allStaff, filer } from "./people";
import type { Editing, Option, Post, Who } from "./types";

export const postOptions = (posts: Post[]): Option[] => posts.map((p) => ({ value: p.role, label: p.name }));

const places = optionsOf({ initiator: "发起单位", communities: "所在社区", streets: "所在街道", district: "全区" });
// No field can have these names. Both are stored as the district, narrowed to what is named.
const byName = optionsOf({ "@units": "指定的单位", "@person": "指定的人" });
const homes: Record<string, string> = { community: "communities", street: "streets" };
const usual: Record<string, string> = {
  community: "community.director",
  street: "street.office",
  department: "department.clerk",
};

/** A post and where to look for it. Whichever is chosen, the other follows, so that somebody is there. Outside of a line only the places that need no case can be chosen. */
export function WhoInput({ value, onChange, label, at }: Editing<Who> & { label: string; at?: Placed }) {
  const { d, posts } = useEditor();
  const each = fieldOf(d, at?.within.find((p) => p.line.each)?.line.each?.of);
  const named = at ? namedOptions(d) : [];
  const fields = at ? d.form.filter((f) => f.type === "unit") : [];
  const isNamed = (where: string) => where === filer || named.some((o) => o.value === where);
  const levelOf = (role?: string) => [...posts, ...allStaff].find((p) => p.role === role)?.level ?? "";
  const levels: Record<string, string | undefined> = {
    initiator: levelOf(d.starts[0]),
    communities: "community",
    streets: "street",
    unit: each?.level,
  };
  const levelAt = (where: string) => levels[where] ?? fieldOf(d, where)?.level;
  const kept = (where: string) => (value.everyone && places.some((o) => o.value === where) ? { everyone: true } : {});
  const place = value.person ? "@person" : value.units?.length ? "@units" : value.at;
  const goTo = (where: string) => {
    if (byName.some((o) => o.value === where)) {
      const person = where === "@person" ? { login: "", name: "" } : undefined;
      onChange({ at: "district", role: value.role ?? usual.department, units: [noUnit], person });
      return;
    }
    const level = levelAt(where);
    const role = level && level !== levelOf(value.role) ? usual[level] : value.role;
    onChange(isNamed(where) ? { at: where } : { at: where, role: role ?? usual.department, ...kept(where) });
  };
  return (
    <>
      <SelectField
        label={`${label}：哪里的`}
        value={place}
        options={[
          ...(each ? [{ value: "unit", label: "这个单位" }] : []),
          ...(at?.line.ask || at?.line.copy ? [{ value: filer, label: "发起人本人" }] : []),
          ...places,
          ...byName,
          ...fields.map((f) => ({ value: f.name, label: `「${f.title}」所选单位` })),
          ...named,
        ]}
        onChange={goTo}
      />
      {place === "@units" && <NamedUnitsInput label={label} value={value} onChange={onChange} />}
      {place === "@person" && <NamedPersonInput label={label} value={value} onChange={onChange} />}
      {place !== "@person" && !isNamed(value.at) && (
        <>
          <span>的</span>
          <SelectField
            label={`${label}：岗位`}
            value={value.role}
            options={postOptions(posts)}
            onChange={(role) => {
              const stays = levelAt(value.at) === levelOf(role) || levelOf(role) === levelOf(value.role);
              const where = stays || place === "@units" ? value.at : (homes[levelOf(role)] ?? "district");
              onChange({ ...value, role, at: where });
            }}
          />
        </>
      )}
    </>
  );
}
