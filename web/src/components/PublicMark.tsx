import type { FieldSchema } from "../lib/form";

/** Says that what is entered beside it reaches the public. `parts` names what does, if not all. */
export function PublicMark({ parts = "" }: { parts?: string }) {
  return <span className="must">{parts}将向社会公开</span>;
}

/** The mark of a form's field, as its schema declares it. That of a group or a table names its public members. */
export function PublicFieldMark({ schema }: { schema: FieldSchema }) {
  if (schema.public) {
    return <PublicMark />;
  }
  const members = listPublicMembers(schema);
  return members.length > 0 ? <PublicMark parts={`其中${members.join("、")}`} /> : null;
}

function listPublicMembers(schema: FieldSchema): string[] {
  const members = Object.values((schema.items ?? schema).properties ?? {});
  return members.flatMap((member) => (member.public ? [member.title ?? ""] : listPublicMembers(member)));
}
