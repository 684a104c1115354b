import { Link } from "react-router";
import type { CaseDetail } from "../../api/types";
import { StateTag } from "../../components/Tags";
import { notedResult } from "../../lib/results";

const listed = 6;

/**
 * How the cases that this one has opened, such as votes, have ended. The latest come first. A built-in procedure has its own brief,
 * so it shows them only when one has ended since its last answer.
 */
export function ChildResults({ detail }: { detail: CaseDetail }) {
  const ended = (detail.family?.children ?? [])
    .filter((c) => c.closed_at)
    .sort((a, b) => Date.parse(b.closed_at ?? "") - Date.parse(a.closed_at ?? ""));
  const lastEnd = Date.parse(ended[0]?.closed_at ?? "");
  const isAnsweredSince = detail.tasks.some((t) => t.state === "done" && Date.parse(t.closed_at ?? "") > lastEnd);
  if (ended.length === 0 || (isAnsweredSince && !detail.procedure.defined)) {
    return null;
  }
  const item = (c: (typeof ended)[number]) => (
    <li key={c.number}>
      <Link to={`/cases/${encodeURIComponent(c.number)}`} target="_blank">
        {c.title}
      </Link>{" "}
      <StateTag state={c.state} name={c.end_name ?? c.state_name} />
      <p className="muted">{[c.number, notedResult(c)].filter(Boolean).join(" · ")}</p>
    </li>
  );
  return (
    <section className="said" aria-label="子办件办理结果">
      <h3>子办件办理结果</h3>
      <ul className="said">{ended.slice(0, listed).map(item)}</ul>
      {ended.length > listed && (
        <details>
          <summary>另有 {ended.length - listed} 件</summary>
          <ul className="said">{ended.slice(listed).map(item)}</ul>
        </details>
      )}
    </section>
  );
}
