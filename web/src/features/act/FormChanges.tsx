import type { Task } from "../../api/types";
import { dayOf, shortDay } from "../../lib/dates";

type Change = NonNullable<Task["changes"]>[number];

const shownChanges = 3;
const shownValues = 6;

/** The values of the form that were replaced, with who did it and why. What the task's post has already seen is folded. */
export function FormChanges({ changes }: { changes: Change[] }) {
  const news = changes.filter((c) => !c.seen).slice(0, shownChanges);
  const earlier = changes.filter((c) => !news.includes(c));
  const list = (some: Change[]) => some.map((c) => <OneChange key={c.version} change={c} />);
  if (changes.length === 0) {
    return null;
  }
  return (
    <section className="said form-changes" aria-label="修改内容">
      {news.length > 0 && <h3>修改内容</h3>}
      {list(news)}
      {earlier.length > 0 && (
        <details>
          <summary>此前已修改 {earlier.length} 次</summary>
          <div className="said">{list(earlier)}</div>
        </details>
      )}
    </section>
  );
}

function OneChange({ change: { values, at, by, how, why } }: { change: Change }) {
  return (
    <div>
      <Values of={values.slice(0, shownValues)} />
      {values.length > shownValues && (
        <details>
          <summary>另有 {values.length - shownValues} 处修改</summary>
          <Values of={values.slice(shownValues)} />
        </details>
      )}
      <p className="muted pre form-changes-why">
        {shortDay(dayOf(at))} {by} · {how}
        {why && `：${why}`}
      </p>
    </div>
  );
}

function Values({ of }: { of: Change["values"] }) {
  return (
    <dl className="fact-lines">
      {of.map(({ title, was, now }) => (
        <div key={title + was + now}>
          <dt>{title}</dt>
          <dd>
            {was && <del>原 {was}</del>}
            {was && " → "}
            <ins>{now}</ins>
          </dd>
        </div>
      ))}
    </dl>
  );
}
