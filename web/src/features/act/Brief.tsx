import { Link } from "react-router";
import type { Task } from "../../api/types";
import { withBase } from "../../lib/base";

type Brief = NonNullable<Task["brief"]>;
type Table = NonNullable<Brief["tables"]>[number];

/** Shows the result that the user is asked to decide on, such as a vote count, with its tables and related links. */
export function BriefResult({ brief: { headline, note, tables = [], links = [] } }: { brief: Brief }) {
  if (!headline && !note && tables.length + links.length === 0) {
    return null;
  }
  return (
    <section className="result" aria-label="结果">
      {headline && <h2>{headline}</h2>}
      {note && <p className="muted pre">{note}</p>}
      {tables.map((table) => {
        const key = `${table.title}${table.columns.map((c) => c.title)}`;
        return table.folded ? (
          <details key={key}>
            <summary>{table.title}</summary>
            <ResultTable table={table} />
          </details>
        ) : (
          <ResultTable key={key} table={table} caption={table.title} />
        );
      })}
      {links.length > 0 && (
        <p className="result-links">
          {links.map(({ label, link }) => (
            // The link opens in a new tab, so that the half-written answer is kept.
            <a key={link} href={withBase(link)} target="_blank" rel="noreferrer">
              {label}
            </a>
          ))}
        </p>
      )}
    </section>
  );
}

function ResultTable({ table: { columns, rows, bar_head }, caption }: { table: Table; caption?: string }) {
  const hasBars = rows.some((row) => row.bar);
  return (
    <table className="result-table">
      {caption && <caption>{caption}</caption>}
      <thead>
        <tr>
          {columns.map(({ title, numeric }) => (
            <th key={title} scope="col" className={numeric ? "result-number" : undefined}>
              {title}
            </th>
          ))}
          {hasBars && (
            <th scope="col" className="result-bar">
              {bar_head ?? <span className="visually-hidden">图示</span>}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ cells, bar }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two rows may read the same, and rows never move
          <tr key={at}>
            {columns.map(({ title, numeric, main }, i) =>
              main ? (
                <th key={title} scope="row">
                  {cells[i]}
                </th>
              ) : (
                <td key={title} className={numeric ? "result-number num" : textClass(cells[i])}>
                  {cells[i]}
                </td>
              ),
            )}
            {hasBars && (
              <td className="result-bar">
                {bar && (
                  <span aria-hidden>
                    <i style={{ width: share(bar.value, bar.total) }} />
                    <b style={{ left: share(bar.need, bar.total) }} />
                  </span>
                )}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A cell of one short word, such as 未达到, stays on one line. */
const textClass = (cell = "") => (cell.length <= 4 ? "muted nowrap" : "muted");

const share = (part: number, total: number) => `${Math.min(100, (100 * part) / Math.max(total, 1))}%`;

/** The doubts in amber, the filings that they offer, and below them in one line the checks that were passed. Each approval of a payment has a line of its own. */
export function BriefFindings({ brief: { findings = [] } }: { brief: Brief }) {
  const texts = (ok: boolean) => [...new Set(findings.filter((f) => (f.level === "ok") === ok).map((f) => f.message))];
  const [doubts, passed] = [texts(false), texts(true)];
  const approvals = findings.filter((f) => f.code === "payment.approved").map((f) => f.message);
  if (findings.length === 0) {
    return null;
  }
  const title = doubts.length > 0 ? "请留意" : "系统已核对";
  return (
    <section className="said" aria-label={title}>
      <h3>{title}</h3>
      {doubts.map((text) => (
        <p key={text} className="doubt">
          {text}
        </p>
      ))}
      {findings.map(
        ({ code, instead }) =>
          instead && (
            <p key={code}>
              <Link to={`/launch/${instead.kind}`} state={{ referred: instead.form }}>
                {instead.label}
              </Link>
            </p>
          ),
      )}
      {passed.length > 0 && (
        <ul className="passed">
          {passed.map((text) => (
            <li key={text} className={approvals.includes(text) ? "passed-line" : undefined}>
              {text}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
