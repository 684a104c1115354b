import { Select } from "antd";
import { Link } from "react-router";
import type { Batch, BatchItem } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { useFilters } from "../../components/useFilters";
import { oneOf } from "../../lib/filters";
import { useBatchItems } from "./api";
import { itemStateNames, itemStates } from "./batch";

/** Lists the cases of a batch operation, each with what is planned for it or with its result. */
export function BatchItems({ batch }: { batch: Batch }) {
  const [search, set] = useFilters();
  const state = oneOf(search.get("state"), itemStateNames);
  const pages = useBatchItems(batch, state);
  return (
    <section className="panel" aria-labelledby="batch-items">
      <div className="batch-items-head">
        <h2 id="batch-items">办件明细</h2>
        <Select
          aria-label="按结果筛选"
          value={state ?? ""}
          onChange={(v: string) => set({ state: v || undefined })}
          style={{ width: 160 }}
          options={[
            { value: "", label: `全部 ${batch.counts.total} 件` },
            ...itemStateNames.map((s) => ({ value: s, label: `${itemStates[s][0]} ${batch.counts[s]} 件` })),
          ]}
        />
      </div>
      <LoadedPages pages={pages} rows={6} empty={<EmptyState title="暂无此类结果的办件" />}>
        {(rows) => (
          <ul>
            {rows.map((it) => (
              <Item key={it.n} of={it} />
            ))}
          </ul>
        )}
      </LoadedPages>
    </section>
  );
}

function Item({ of: it }: { of: BatchItem }) {
  const [word, tone] = itemStates[it.state];
  return (
    <li className="batch-item">
      <div className="cell-title">
        <Link to={`/cases/${encodeURIComponent(it.case)}`}>{it.title || it.case}</Link>
        <span className="muted num">{it.case}</span>
      </div>
      <div>
        <span className={`tag tag-${tone}`}>{word}</span>
      </div>
      <p>{it.text || it.plan}</p>
    </li>
  );
}
