import { App, Button, Checkbox, Pagination } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Monitor, MonitorRow, Remedy } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState } from "../../components/Loaded";
import { SortHead } from "../../components/SortHead";
import { useFilters } from "../../components/useFilters";
import { oneOf } from "../../lib/filters";
import { useOperates, useProposals } from "./api";
import { BatchDialog } from "./BatchDialog";
import { useRunAtOnce } from "./batchApi";
import { OpsRow } from "./OpsRow";
import { defaultReasons } from "./remedies";
import { type Column, columnNames, columns, filterOf, keyOf, remediesFor, rowsOfTab, sortRows, tabOf } from "./rows";

const pageSize = 50;

interface Order {
  offer: Remedy;
  rows: MonitorRow[];
  /** The id of its batch, if that was made without the dialog. */
  batch?: string;
}

const sourceOf = ({ rows }: Order) => ({ rows: rows.map((row) => ({ case: row.case ?? "", task: row.task })) });

/** The table of what stands still. An operator ticks rows, and applies one remedy to them. */
export function OpsTable({ table }: { table: Monitor }) {
  const [search, set] = useFilters();
  const operates = useOperates();
  const today = useToday();
  const proposals = useProposals().data ?? [];
  const [ticked, setTicked] = useState<string[]>([]);
  const [page, setPage] = useState(1);
  const [order, setOrder] = useState<Order>();
  const runAtOnce = useRunAtOnce();
  const { message } = App.useApp();

  const sort = oneOf(search.get("sort"), columnNames);
  const isReversed = search.has("reverse");
  const rows = sortRows(rowsOfTab(table.rows, tabOf(search), useMe().user.id), sort && columns[sort], isReversed);
  const current = Math.min(page, Math.ceil(rows.length / pageSize));
  const tickable = operates ? rows.filter((row) => row.remedies.length > 0) : [];
  const chosen = tickable.filter((row) => ticked.includes(keyOf(row)));
  const tick = (key: string, on: boolean) => setTicked(on ? [...ticked, key] : ticked.filter((k) => k !== key));

  const begin = (choice: Order) => {
    const { remedy, second } = choice.offer;
    if (remedy !== "urge" || second || choice.rows.length > 1) {
      setOrder(choice);
      return;
    }
    runAtOnce.mutate(
      { ...sourceOf(choice), remedy, reason: defaultReasons.urge ?? "" },
      {
        onSuccess: (batch) => {
          setTicked([]);
          setOrder({ ...choice, batch: batch.id });
        },
        onError: (error) => message.warning(errorMessage(error)),
      },
    );
  };

  const [first] = rows;
  return (
    <>
      {first ? (
        <table className="list-table ops-table">
          <thead>
            <tr>
              {operates && (
                <th scope="col" className="ops-tick">
                  <Checkbox
                    aria-label="全选"
                    checked={chosen.length > 0 && chosen.length === tickable.length}
                    indeterminate={chosen.length > 0 && chosen.length < tickable.length}
                    onChange={(e) => setTicked(e.target.checked ? tickable.map(keyOf) : [])}
                  />
                </th>
              )}
              {columnNames.map((name) => {
                const column: Column = columns[name];
                return (
                  <SortHead
                    key={name}
                    label={column.label}
                    width={column.width}
                    right={name === "days"}
                    chosen={name === sort}
                    descending={(typeof column.sortKey(first) === "number") !== isReversed}
                    onChoose={() => set({ sort: name, reverse: name === sort && !isReversed ? "1" : undefined })}
                  />
                );
              })}
            </tr>
          </thead>
          <tbody>
            {rows.slice((current - 1) * pageSize, current * pageSize).map((row) => (
              <OpsRow
                key={keyOf(row)}
                of={row}
                today={today}
                isProposed={proposals.some((p) => p.cases.some((c) => c.number === row.case))}
                ticked={chosen.includes(row)}
                onTick={operates ? (on) => tick(keyOf(row), on) : undefined}
              />
            ))}
          </tbody>
        </table>
      ) : (
        <Nothing isFiltered={tabOf(search) !== "all" || Object.keys(filterOf(search)).length > 0} />
      )}
      <Pagination
        className="ops-pages"
        align="end"
        current={current}
        onChange={setPage}
        pageSize={pageSize}
        total={rows.length}
        showSizeChanger={false}
        hideOnSinglePage
      />
      {table.omitted > 0 && <p className="ops-pages muted">另有 {table.omitted} 项未列出，请按单位或原因筛选。</p>}
      {chosen.length > 0 && (
        <div className="row ops-chosen" role="toolbar" aria-label="处置所选">
          <strong>已选 {chosen.length} 项</strong>
          {remediesFor(chosen, table.remedies).map((choice, n) => (
            <Button
              key={choice.offer.remedy}
              ghost={n > 0}
              disabled={runAtOnce.isPending}
              onClick={() => begin(choice)}
            >
              {choice.offer.label}
              {choice.rows.length < chosen.length && `（${choice.rows.length} 项）`}
            </Button>
          ))}
          <Button type="text" onClick={() => setTicked([])}>
            取消选择
          </Button>
        </div>
      )}
      {order && (
        <BatchDialog
          id={order.batch}
          source={sourceOf(order)}
          near={order.rows[0]?.unit}
          offers={[order.offer]}
          onStart={() => setTicked([])}
          onClose={() => setOrder(undefined)}
        />
      )}
    </>
  );
}

function Nothing({ isFiltered }: { isFiltered: boolean }) {
  return isFiltered ? (
    <EmptyState title="暂无符合条件的卡点" action={<LinkButton to="/ops">清除筛选</LinkButton>} />
  ) : (
    <EmptyState title="暂无卡点" hint="办件超期或无法继续办理时，原因和处置方式将在此列出。" />
  );
}
