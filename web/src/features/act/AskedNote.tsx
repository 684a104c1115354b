import type { CaseDetail, Task } from "../../api/types";

/**
 * Tells the user why a task has come to them: the question of whoever added them as a signer, or the reason why the
 * case was returned. It also names the fields that must be changed.
 */
export function AskedNote({ asked, detail }: { asked: NonNullable<Task["asked"]>; detail: CaseDetail }) {
  const titles = (asked.disputed ?? []).map((f) => detail.filing.schema.properties?.[f]?.title ?? f);
  return (
    <section className="asked" aria-label="交办原因">
      <p className="muted">
        {asked.by}：{asked.how}
      </p>
      <p className="asked-text pre">{asked.text}</p>
      {titles.length > 0 && <p>须更正：{titles.join("、")}</p>}
    </section>
  );
}
