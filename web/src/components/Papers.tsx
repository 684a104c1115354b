import type { Attachment, CaseDetail } from "../api/types";
import { FileList } from "./Uploads";

type Filing = CaseDetail["filing"];

const idsOf = (filing: Filing, field: string) => {
  const value = filing.form[field];
  return Array.isArray(value) ? (value as unknown[]) : [];
};

/** The files that a field of the form has now. */
export function PaperFiles({ filing, field }: { filing: Filing; field: string }) {
  const files = idsOf(filing, field).flatMap((id) => filing.attachments.find((f) => f.id === id) ?? []);
  return <FileList files={files} pictures />;
}

/** Files in a list of their own: a paper says which one it is, and whether a correction has replaced it. */
export function labelled(filing: Filing, files: Attachment[]): Attachment[] {
  const form = JSON.stringify(filing.form); // the papers of a unit or a period are in its row
  return files.map((f) => {
    if (!f.field) {
      return f;
    }
    const title = filing.schema.properties?.[f.field]?.title ?? "材料";
    const name = f.name.startsWith(title) ? f.name : `${title}：${f.name}`;
    return { ...f, name: form.includes(f.id) ? name : `（已替换）${name}` };
  });
}
