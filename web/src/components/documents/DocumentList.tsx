import { dayOf, paperDay } from "../../lib/dates";
import { EmptyState, Loaded } from "../Loaded";
import { useDocuments } from "./api";
import { batchesOf } from "./choice";
import { DocumentButtons } from "./DocumentButtons";

/** Notices are many and have a tab of their own, so they come last. */
const last = (d: { kind: string }) => Number(d.kind === "notice");

function standing(d: { at?: string; used?: boolean; waits_for?: string }) {
  if (d.at) {
    return paperDay(dayOf(d.at));
  }
  return d.used ? "已使用，不再打印" : `尚未生成，生成条件：${d.waits_for}`;
}

/** The documents of a case, with what the missing ones wait for. `kinds` limits the list. */
export function DocumentList({ number, kinds }: { number: string; kinds?: string[] }) {
  return (
    <Loaded query={useDocuments([number])}>
      {(all) => {
        const shown = all.filter((d) => !kinds || kinds.includes(d.kind)).sort((a, b) => last(a) - last(b));
        return shown.length === 0 ? (
          <EmptyState title="暂无文书" />
        ) : (
          <ul className="documents" aria-label="文书">
            {shown.map((d) => (
              <li key={`${d.kind} ${d.id} ${d.title}`}>
                <span className="grow">
                  <strong className={d.at ? undefined : "muted"}>{d.title}</strong>
                  <span className="muted">{standing(d)}</span>
                </span>
                {d.at && <DocumentButtons kind={d.kind} cases={[number]} id={d.id} wordOnly={d.word_only} />}
              </li>
            ))}
          </ul>
        );
      }}
    </Loaded>
  );
}

interface BatchProps {
  /** What each case is called, by its number. */
  names: Record<string, string>;
  /** Limits the list. */
  kinds?: string[];
}

/** The documents of several cases by kind, to print each kind at once. Every case that a kind leaves out is named, with the reason. */
export function BatchDocuments({ names, kinds }: BatchProps) {
  const cases = Object.keys(names);
  const query = useDocuments(cases);
  if (cases.length === 0) {
    return <EmptyState title="暂无办件" />;
  }
  return (
    <Loaded query={query}>
      {(all) => (
        <ul className="documents" aria-label="文书">
          {batchesOf(all.filter((d) => !kinds || kinds.includes(d.kind)))
            .sort((a, b) => last(a) - last(b))
            .map(({ kind, title, ready, waiting, used }) => {
              const numbers = [...new Set(ready.map((d) => d.case))];
              const others = cases.filter((n) => !numbers.includes(n) && !waiting.some((d) => d.case === n));
              const done = others.filter((n) => used.some((d) => d.case === n));
              const without = others.filter((n) => !done.includes(n));
              return (
                <li key={kind}>
                  <span className="grow">
                    <strong>{title}</strong>
                    {ready.length > 0 && <span className="muted">可打印 {numbers.length} 件</span>}
                    {[...new Set(waiting.map((d) => d.waits_for))].map((what) => (
                      <span key={what} className="muted">
                        {waiting.flatMap((d) => (d.waits_for === what ? (names[d.case] ?? d.case) : [])).join("、")}
                        尚未生成，生成条件：{what}
                      </span>
                    ))}
                    {done.length > 0 && <span className="muted">{done.map((n) => names[n]).join("、")}已使用</span>}
                    {without.length > 0 && (
                      <span className="muted">{without.map((n) => names[n]).join("、")}无需打印此类文书</span>
                    )}
                  </span>
                  {ready.length > 0 && (
                    <DocumentButtons kind={kind} cases={numbers} wordOnly={ready.some((d) => d.word_only)} />
                  )}
                </li>
              );
            })}
        </ul>
      )}
    </Loaded>
  );
}
