// A procedure can have stages that are started on demand, to change an approved case while it is being carried out
// (internal/procedure/flow/change.go). A line is one step of the procedure.
import { type Placed, placesOf } from "./order";
import type { Definition, Field } from "./types";

/** The target of the jump with which the lines of a change end. */
export const resume = "back";

/** Whether a line stands at or after the first stage that is started on demand. */
export function isInChange(d: Definition, at: Placed): boolean {
  return at.within.length === 0 && d.order.slice(0, at.index + 1).some((l) => l.ask?.anytime);
}

/** The fields that a stage can update. It has none before the execution begins. */
export function updatableFields(d: Definition, at: Placed): Field[] {
  const places = placesOf(d);
  const before = places.slice(
    0,
    places.findIndex((p) => p.name === at.name),
  );
  if (!before.some((p) => p.line.phase)) {
    return [];
  }
  const isEarlier = (f: Field) => !f.at || before.some((p) => p.name === f.at);
  // Only the head of a household can be replaced by another person.
  const isFixed = (f: Field) => f.level || (f.type === "id" && !d.form.some((table) => table.lists === f.name));
  const isConstant = (f: Field) => f.computed?.bands?.length === 1 && !f.computed.bands[0]?.when?.length;
  return d.form.filter((f) => isEarlier(f) && !isFixed(f) && (!f.computed || f.computed.op === "age" || isConstant(f)));
}

/** The fields of earlier stages whose value a stage can adopt for a field that it updates. */
export function reportedFields(d: Definition, at: Placed, updated: Field): Field[] {
  const names = placesOf(d).map((p) => p.name);
  const earlier = names.slice(0, names.indexOf(at.name));
  const fits = (f: Field) => f !== updated && f.type === updated.type && earlier.includes(f.at ?? "");
  return ["text", "phone", "account"].includes(updated.type) ? d.form.filter(fits) : [];
}
