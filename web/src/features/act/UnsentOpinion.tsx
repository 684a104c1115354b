import { unsentOpinions } from "./opinionDraft";

/**
 * Shows the unsent comments that the user has typed for a task in this browser tab, except the one in the open form.
 */
export function UnsentOpinion({ draft, open }: { draft: string; open?: string }) {
  const texts = unsentOpinions(draft, open);
  return texts.length > 0 ? (
    <section className="asked" aria-label="未提交的意见">
      <p className="muted">您此前填写的意见未提交，如需保留请复制：</p>
      <p className="pre">{texts.join("\n\n")}</p>
    </section>
  ) : null;
}
