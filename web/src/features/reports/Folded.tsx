import { type ReactNode, useState } from "react";

/** A part of the report that is drawn only while it is open. */
export function Folded({
  summary,
  open = false,
  children,
}: {
  summary: ReactNode;
  open?: boolean;
  children: ReactNode;
}) {
  const [shown, setShown] = useState(open);
  return (
    <details
      className="report-folded"
      open={shown}
      onToggle={(e) => e.target === e.currentTarget && setShown(e.currentTarget.open)}
    >
      <summary>{summary}</summary>
      {shown && children}
    </details>
  );
}
