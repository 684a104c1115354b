import { Alert } from "antd";
import type { CaseDetail } from "../../api/types";
import type { FieldSchema } from "../../lib/form";

type Stage = CaseDetail["procedure"]["stages"][number];

const wholeApplication = "*";

/** Whether the server checks the stored form of a task even if nothing is changed. Time may have overtaken it. */
export function isCheckedAsStored({ procedure }: CaseDetail, stage: Stage | undefined): boolean {
  const writes = stage?.writes ?? [];
  return !procedure.defined && !stage?.optional && writes.length > 0 && !writes.includes(wholeApplication);
}

/** Tells the user which values of the case the form does not take over. */
export function OutdatedNote({ fields, schema }: { fields: string[]; schema: FieldSchema }) {
  if (fields.length === 0) {
    return null;
  }

  const titles = fields.map((field) => `「${schema.properties?.[field]?.title ?? field}」`).join("");
  return <Alert type="info" showIcon title={`原定的时间已经赶不上，请核对或者重新填写${titles}。`} />;
}
