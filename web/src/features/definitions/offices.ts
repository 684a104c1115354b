// Lets a stage be assigned to an office (科室), which is a team within a unit. See internal/procedure/office.go for
// their roles.
import { mapLines } from "./order";
import type { Definition, Option, Post, Who } from "./types";

interface UnitWithOffices {
  code: string;
  offices?: Post[];
}

/** Returns the office for which a role stands, even if nobody works there today. */
export function officeOf(role: string | undefined): Post | undefined {
  const [, written, name] = role?.match(/^office\.(\w+)\.(.+)$/) ?? [];
  const level = (["community", "street", "department"] as const).find((l) => l === written);
  return role && name && level ? { role, name, level } : undefined;
}

/** Returns the offices that can be chosen for a holder: those of its named units, or else those of a level. */
export function officeOptions(d: Definition, units: UnitWithOffices[], who: Who, level?: string): Option[] {
  const ownStreet = level === "street" && d.street ? [d.street] : undefined;
  const named = who.units?.length ? who.units : ownStreet;
  const offices = units.flatMap((u) =>
    (u.offices ?? []).filter((o) => (named ? named.some((n) => n.code === u.code) : o.level === level)),
  );
  const names = new Map(offices.concat(officeOf(who.role) ?? []).map((o) => [o.role, o.name]));
  return [...names].map(([value, name]) => ({ value, label: `${name}（科室）` }));
}

/** The post that does a unit's clerical work unless an office is chosen. */
export const clerkPosts: Record<string, string> = { street: "street.office", department: "department.clerk" };

/** Returns the level of a holder whose work can be given to an office as a whole. */
export function clerkLevel(who: Who): string | undefined {
  const asksPeople = who.person || who.everyone || who.leader || who.leaders?.length;
  const lacksUnit = who.at === "district" && !who.units?.length;
  const isOfLevel = (level: string) => clerkPosts[level] === who.role || officeOf(who.role)?.level === level;
  return asksPeople || lacksUnit ? undefined : Object.keys(clerkPosts).find(isOfLevel);
}

const keyOf = (who: Who) => JSON.stringify([who.role, who.at, (who.units ?? []).map((u) => u.code)]);

/** Changes the holders of all stages and copies. Those who are told of delays stay. */
function mapHolders(d: Definition, change: (who: Who) => Who): Definition {
  return mapLines(d, (line) => {
    const { ask, copy, show } = line;
    if (ask) {
      return { ...line, ask: { ...ask, who: change(ask.who), also: ask.also?.map(change) } };
    }
    if (copy) {
      return { ...line, copy: { ...copy, who: change(copy.who) } };
    }
    if (show?.hearing) {
      return { ...line, show: { ...show, hearing: { ...show.hearing, who: change(show.hearing.who) } } };
    }
    return line;
  });
}

/** Returns the clerks and offices of a definition, each with the number of its steps. */
export function listClerks(d: Definition): { who: Who; steps: number }[] {
  const clerks = new Map<string, { who: Who; steps: number }>();
  mapHolders(d, (who) => {
    if (clerkLevel(who)) {
      clerks.set(keyOf(who), { who, steps: (clerks.get(keyOf(who))?.steps ?? 0) + 1 });
    }
    return who;
  });
  return [...clerks.values()];
}

/** Gives all steps of a clerk or an office to another role. */
export function replaceClerk(d: Definition, clerk: Who, role: string): Definition {
  return mapHolders(d, (who) => (clerkLevel(who) && keyOf(who) === keyOf(clerk) ? { ...who, role } : who));
}
