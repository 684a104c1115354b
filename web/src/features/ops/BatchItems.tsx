import { Select } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { Batch, BatchItem } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { itemStateNames, itemStates } from "./batch";
import { useBatchItems } from "./batchApi";

/** A batch with more cases can be filtered by result. */
const few = 7;

/** Lists the cases of a batch, each with what is planned for it or with its result. */
export function BatchItems({ batch }: { batch: Batch }) {
  const [state, setState] = useState<BatchItem["state"]>();
  const pages = useBatchItems(batch, state);
  return (
    <>
      {batch.counts.total > few && (
        <Select
          aria-label="按结果筛选"
          allowClear
          placeholder="全部结果"
          value={state}
          onChange={setState}
          style={{ width: 160 }}
          options={itemStateNames.map((s) => ({ value: s, label: `${itemStates[s][0]} ${batch.counts[s]} 项` }))}
        />
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <section className="batch-items" aria-label="办件明细" tabIndex={0}>
        <LoadedPages pages={pages} rows={3} empty={<EmptyState title="暂无此类结果的办件" />}>
          {(items) => (
            <ul>
              {items.map((item) => (
                <li key={item.n} className="batch-item">
                  <Link to={`/cases/${encodeURIComponent(item.case)}`} title={item.case}>
                    {item.title || item.case}
                  </Link>
                  <span className={`tag tag-${itemStates[item.state][1]}`}>{itemStates[item.state][0]}</span>
                  <span>{item.text || item.plan}</span>
                </li>
              ))}
            </ul>
          )}
        </LoadedPages>
      </section>
    </>
  );
}
