import type { CaseDetail } from "../api/types";

/** The id of the open task of a stage. */
export function openTaskOf({ tasks }: Pick<CaseDetail, "tasks">, stage: string | null | undefined): string | undefined {
  return tasks.find((t) => t.stage === stage && !t.added && !t.closed_at)?.id;
}
