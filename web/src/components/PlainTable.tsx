import type { ReactNode } from "react";

/** The titles of a table's columns. One that is not a text stands for a column that is left out. */
type Titles = (string | false | undefined)[];

interface Props {
  className?: string;
  /** Only for screen readers. */
  caption?: string;
  titles: Titles;
  /** The rows. */
  children: ReactNode;
}

/** A table with one row of titles, whose rows the caller draws. */
export function PlainTable({ className = "plain-table", caption, titles, children }: Props) {
  return (
    <table className={className}>
      {caption && <caption className="visually-hidden">{caption}</caption>}
      <TableHead titles={titles} />
      <tbody>{children}</tbody>
    </table>
  );
}

export function TableHead({ titles }: { titles: Titles }) {
  const shown = titles.filter((title) => typeof title === "string");
  return (
    <thead>
      <tr>
        {shown.map((title) => (
          <th key={title} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  );
}
