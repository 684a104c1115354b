import { opinionDraft } from "./opinionDraft";

/** An opinion that the user has written in this tab, where no form shows it any more. */
export function UnsentOpinion({ draft }: { draft: string }) {
  const { text } = opinionDraft(draft);
  return text ? (
    <section className="asked" aria-label="没有提交的意见">
      <p className="muted">您先前写的意见没有提交。还有用的，请复制：</p>
      <p className="pre">{text}</p>
    </section>
  ) : null;
}
