// A private form field lists the stages that may read it. This file keeps those lists valid while a procedure is edited
// (internal/procedure/flow/checker/form.go).

import { fieldOf, placesOf } from "./order";
import type { Definition, Field } from "./types";

/** Whether a field must be private wherever it is used. */
export function identifying(f: Field): boolean {
  return ["id", "account"].includes(f.type) || Boolean(f.columns?.some((c) => identifying(c) || c.type === "phone"));
}

const stagesOf = (d: Definition) => placesOf(d).flatMap((p) => (p.line.ask ? p.name : []));

/**
 * Returns the stages that submit the whole form, and so read all of it. A stage in a parallel branch, or one that is
 * repeated separately per unit or period, submits only its own fields, unless it updates others.
 */
export function fillingStages(d: Definition): string[] {
  const whole = placesOf(d).filter(
    (p) => p.line.ask?.updates?.length || p.within.every(({ line }) => line.every && !line.every.separate),
  );
  return whole.flatMap((p) =>
    p.line.ask && (p.line.ask.corrects || p.line.ask.updates?.length || d.form.some((f) => f.at === p.name))
      ? p.name
      : [],
  );
}

/**
 * Updates the readers after an edit. An identifying field, a resident's phone number or a new file field is private,
 * and all stages, including new ones, may read it until the user narrows that. A file field can be opened to all who
 * see the case. The stages that fill in the form may read every private field.
 */
export function withReaders(before: Definition, after: Definition): Definition {
  const [stages, previous, filling] = [stagesOf(after), stagesOf(before), fillingStages(after)];
  const readers = (f: Field) => {
    const was = fieldOf(before, f.name);
    const kept = f.only?.filter((s) => stages.includes(s)) ?? [];
    const isNewPaper = f.type === "file" && was?.type !== "file";
    const isPersonal = identifying(f) || (Boolean(after.public) && f.type === "phone" && !f.at);
    if ((isPersonal || isNewPaper) && kept.length === 0) {
      return stages;
    }
    const followsAll = (isPersonal || f.type === "file") && previous.every((s) => was?.only?.includes(s));
    return f.only?.length
      ? [...new Set([...f.only, ...filling, ...stages.filter((s) => followsAll && !previous.includes(s))])]
      : f.only;
  };
  const form = after.form.map((f) => {
    const only = readers(f);
    return String(only ?? "") === String(f.only ?? "") ? f : { ...f, only };
  });
  return form.every((f, i) => f === after.form[i]) ? after : { ...after, form };
}
