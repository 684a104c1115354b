import type { alterationTitles } from "./focus";

/** Says where to find the doubtful payments that a list of cases cannot hold. */
export function AlterationNote({ altered }: { altered?: keyof typeof alterationTitles }) {
  if (altered !== "warned_payment") {
    return null;
  }
  return <p className="muted">未关联办件的合同不在此列，其付款疑点请在「总览」中查看。</p>;
}
