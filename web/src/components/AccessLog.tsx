import type { Reading } from "../api/types";
import { moment } from "../lib/dates";

const shown = 8;

/** Lists who has viewed or printed a list of voters. */
export function AccessLog({ of }: { of: Reading[] }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="readings-title">
      <h2 id="readings-title">名单查阅记录</h2>
      {of.length === 0 ? <p className="muted">暂无查阅记录。</p> : <Lines of={of.slice(0, shown)} />}
      {of.length > shown && (
        <details>
          <summary>更早的 {of.length - shown} 条记录</summary>
          <Lines of={of.slice(shown)} />
        </details>
      )}
    </section>
  );
}

function Lines({ of }: { of: Reading[] }) {
  return (
    <ul className="versions">
      {of.map((r) => (
        <li key={`${r.at}${r.name}${r.what}`} className="version">
          <p>
            {moment(r.at)} · {r.name} · {r.what} <span className="muted">{r.post}</span>
          </p>
        </li>
      ))}
    </ul>
  );
}
