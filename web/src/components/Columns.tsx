import "./columns.css";

interface Props {
  title: string;
  /** The measure word for what is counted, such as 件 for cases. */
  unit: string;
  of: { key: string; label: string; all: number; late: number }[];
  chosen?: string;
  onChoose: (key: string) => void;
}

/** A bar chart of counts, with the overdue part hatched. Each bar is a button labelled with its numbers. */
export function Columns({ title, unit, of, chosen, onChoose }: Props) {
  const max = Math.max(1, ...of.map((c) => c.all));
  return (
    <figure className="columns">
      <figcaption>
        <strong>{title}</strong>
        <span className="muted">
          <i className="column-late" /> 其中超期
        </span>
      </figcaption>
      <ol>
        {of.map((c) => (
          <li key={c.key}>
            <button type="button" aria-pressed={c.key === chosen} onClick={() => onChoose(c.key)}>
              <span className="column-label">{c.label}</span>
              <span className="column" style={{ flexBasis: (c.all / max) * 80 }}>
                <i className="column-late" style={{ flexBasis: `${(c.late / Math.max(c.all, 1)) * 100}%` }} />
              </span>
              <span className={c.all > 0 ? "num" : "num muted"}>
                {c.all} {unit}
                {c.late > 0 && `，超期 ${c.late}`}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </figure>
  );
}
