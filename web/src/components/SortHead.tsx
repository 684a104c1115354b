interface Props {
  label: string;
  /** Whether the table is sorted by this column. */
  chosen: boolean;
  descending?: boolean;
  onChoose: () => void;
  width?: number;
  right?: boolean;
}

/** The head of a column by which a table can be sorted. */
export function SortHead({ label, chosen, descending, onChoose, width, right }: Props) {
  const direction = descending ? "descending" : "ascending";
  return (
    <th scope="col" aria-sort={chosen ? direction : "none"} className={right ? "cell-right" : ""} style={{ width }}>
      <button type="button" className="sort-head" onClick={onChoose}>
        {label}
      </button>
    </th>
  );
}
