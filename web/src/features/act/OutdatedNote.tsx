import { Alert } from "antd";
import type { FieldSchema } from "../../lib/form";

interface Props {
  outdated: string[];
  keptDays: string[];
  schema: FieldSchema;
}

/** Tells the user which values of the case the form does not take over, and which days are those of an earlier attempt. */
export function OutdatedNote({ outdated, keptDays, schema }: Props) {
  const titles = (fields: string[]) =>
    fields.map((field) => `「${schema.properties?.[field]?.title ?? field}」`).join("");
  const sentences = [
    outdated.length > 0 ? `原填内容已不适用，请核对或重新填写${titles(outdated)}。` : "",
    keptDays.length > 0 ? `${titles(keptDays)}仍为上次提交时的日期，请核对。` : "",
  ].join("");
  return sentences ? <Alert type="info" showIcon title={sentences} /> : null;
}
