import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { SelectField } from "./controls";
import { namedOptions, optionsOf } from "./labels";
import { NamedPersonInput, NamedUnitsInput, noUnit } from "./NamedInput";
import { officeOf, officeOptions } from "./offices";
import { fieldOf, type Placed } from "./order";
import { allStaff, filer, leaderTitles } from "./people";
import type { Editing, Option, Post, Who } from "./types";

export const postOptions = (posts: Post[]): Option[] => posts.map((p) => ({ value: p.role, label: p.name }));

const places = optionsOf({ initiator: "发起单位", communities: "所在社区", streets: "所在街道", district: "全区" });
// No field can have these names. Both are stored as the district, narrowed to what is named.
const byName = optionsOf({ "@units": "指定单位", "@person": "指定人员" });
// A leader of the filer is stored as a place and a leader.
const leaders: (Option & { who: Who })[] = [
  { value: "@office", label: leaderTitles.office, who: { at: "initiator", leader: "office" } },
  { value: "@superior", label: `${leaderTitles.superior}（上级）`, who: { at: "initiator", leader: "superior" } },
  { value: "@street", label: "发起人在街道的分管领导", who: { at: "streets", leader: "superior" } },
];
const homes: Record<string, string> = { community: "communities", street: "streets" };
const usual: Record<string, string> = {
  community: "community.director",
  street: "street.office",
  department: "department.clerk",
};

type Props = Editing<Who> & { label: string; at?: Placed; withOffices?: boolean };

/**
 * Selects who acts, as a post and the unit in which to look for it. It offers the posts that exist at that unit's
 * level. Outside a step (without `at`), only units that do not depend on a case can be chosen.
 */
export function WhoInput({ value, onChange, label, at, withOffices = Boolean(at) }: Props) {
  const units = useDefinitions().data?.units ?? [];
  const { d, posts } = useEditor();
  const each = fieldOf(d, at?.within.find((p) => p.line.each)?.line.each?.of);
  const named = at ? namedOptions(d) : [];
  const fields = at ? d.form.filter((f) => f.type === "unit") : [];
  const isNamed = (where: string) => where === filer || named.some((o) => o.value === where);
  const levelOf = (role?: string) =>
    (officeOf(role) ?? [...posts, ...allStaff].find((p) => p.role === role))?.level ?? "";
  const levels: Record<string, string | undefined> = {
    initiator: levelOf(d.starts[0]),
    communities: "community",
    streets: "street",
    unit: each?.level,
  };
  const levelAt = (where: string) => levels[where] ?? fieldOf(d, where)?.level;
  const kept = (where: string) => (value.everyone && places.some((o) => o.value === where) ? { everyone: true } : {});
  const leader = leaders.find(
    ({ who }) => value.leader && who.at === value.at && (who.at === "streets" || who.leader === value.leader),
  );
  const place = leader?.value ?? (value.person ? "@person" : value.units?.length ? "@units" : value.at);
  const isStage = at?.line.ask && !at.line.ask.anytime;
  const level = levelAt(value.at);
  const offered = postOptions(posts.filter((p) => !level || p.level === level || p.role === value.role));
  const offices = withOffices || officeOf(value.role) ? officeOptions(d, units, value, level) : [];
  const goTo = (where: string) => {
    const chosen = leaders.find((o) => o.value === where);
    if (chosen) {
      onChange(chosen.who);
      return;
    }
    if (byName.some((o) => o.value === where)) {
      const person = where === "@person" ? { login: "", name: "" } : undefined;
      onChange({ at: "district", role: value.role ?? usual.department, units: [noUnit], person });
      return;
    }
    const there = levelAt(where);
    const role = there && there !== levelOf(value.role) ? usual[there] : value.role;
    onChange(isNamed(where) ? { at: where } : { at: where, role: role ?? usual.department, ...kept(where) });
  };
  return (
    <>
      <SelectField
        label={`${label}：所属单位`}
        value={place}
        options={[
          ...(each ? [{ value: "unit", label: "当前单位" }] : []),
          ...(at?.line.ask || at?.line.copy ? [{ value: filer, label: "发起人本人" }] : []),
          ...leaders.filter((o) => isStage || o === leader).map(({ value, label }) => ({ value, label })),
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
          <span>{leader ? "空缺时由" : "的"}</span>
          <SelectField
            label={`${label}：岗位`}
            value={value.role}
            options={leader ? [{ value: "", label: "单位负责人" }, ...offered] : [...offered, ...offices]}
            onChange={(role) => {
              if (leader) {
                onChange({ ...value, role: role || undefined });
                return;
              }
              if (officeOf(role)) {
                onChange({ role, at: value.at, units: value.units });
                return;
              }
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
