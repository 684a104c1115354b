import { Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { Incident } from "../../api/types";
import { type IncidentFilter, useOperates } from "./api";
import { batchLink } from "./batchLink";
import { IncidentItem, StageItem } from "./IncidentItem";
import { byRow, sharedBasis } from "./incidents";

/** How many rows of a kind are shown before the rest is folded away, so that one kind does not push the others off the page. */
const shown = 8;

interface Props {
  group: { kind: Incident["kind"]; title: string; rows: Incident[] };
  filter: IncidentFilter;
  search: string;
}

/** The incidents of one kind, with one action for all of them. */
export function KindGroup({ group: { kind, title, rows: incidents }, filter, search }: Props) {
  const rows = byRow(incidents);
  const basis = rows.length > 1 ? sharedBasis(incidents) : undefined;
  const [all, setAll] = useState(false);
  const folded = !all && !filter.kind && rows.length > shown;
  const together =
    useOperates() && rows.filter((row) => row.some((i) => i.state !== "resolved" && i.count > 0)).length > 1;
  return (
    <section aria-labelledby={`kind-${kind}`}>
      <div className="ops-kind">
        <h2 id={`kind-${kind}`}>
          {title} <span className="count">{rows.length} 个问题</span>
        </h2>
        {together && <Link to={batchLink("incidents", { ...filter, kind })}>批量处置…</Link>}
      </div>
      {basis && <p className="ops-basis">依据：{basis}</p>}
      <ul>
        {(folded ? rows.slice(0, shown) : rows).map((row) =>
          row.length > 1 ? (
            <StageItem key={row[0].facts?.row} of={row} filter={filter} search={search} basisSaid={Boolean(basis)} />
          ) : (
            <IncidentItem key={row[0].id} of={row[0]} search={search} basisSaid={Boolean(basis)} />
          ),
        )}
      </ul>
      {folded && (
        <Button type="link" block onClick={() => setAll(true)}>
          展开其余 {rows.length - shown} 个
        </Button>
      )}
    </section>
  );
}
