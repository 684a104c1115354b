import { Drawer } from "antd";
import { Link } from "react-router";
import type { DueTask } from "../../api/types";
import { ExportButton } from "../../components/ExportButton";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { Pair } from "../../components/Pair";
import { DueTag, HolderTag } from "../../components/Tags";
import { type BoardFilter, type CellChoice, requestWorkbook, useCell } from "./api";
import { formatColumn } from "./board";

interface Props {
  filter: BoardFilter;
  cell: CellChoice;
  /** Of the unit; empty for all. */
  name: string;
  onClose: () => void;
}

/** Lists the tasks of one cell. The cell is named in the URL, so that a link opens the same drawer. */
export function CellDrawer({ filter, cell, name, onClose }: Props) {
  const pages = useCell(filter, cell);
  const title = [name, formatColumn(cell.column)].filter(Boolean).join("：");
  return (
    <Drawer
      open
      onClose={onClose}
      title={title}
      size={560}
      destroyOnHidden
      extra={<ExportButton request={() => requestWorkbook(filter, cell)} />}
    >
      <LoadedPages
        pages={pages}
        empty={<EmptyState title="该范围内暂无待办" hint="待办可能已办理或期限已变更，请关闭后重新查看看板。" />}
      >
        {(rows) => (
          <ul className="due-tasks">
            {rows.map((t) => (
              <TaskLine key={t.id} of={t} />
            ))}
          </ul>
        )}
      </LoadedPages>
    </Drawer>
  );
}

function TaskLine({ of: t }: { of: DueTask }) {
  return (
    <li>
      <div className="cell-title">
        <Link to={`/cases/${encodeURIComponent(t.case)}`}>{t.case_title}</Link>
        <span className="muted num">
          {t.case} · {t.kind_name}
        </span>
      </div>
      <dl className="pairs due-pairs">
        <Pair label="环节">
          {t.title}
          {t.subject ? ` · ${t.subject}` : ""}
        </Pair>
        <Pair label="当前办理人">
          <HolderTag holder={t.holder} /> {t.unmanned && <span className="tag tag-yellow">无人可办</span>}
        </Pair>
        <Pair label="剩余时间">
          <DueTag day={t.day} left={t.left} card={t.card} paused={t.paused} suspended={t.suspended} />
        </Pair>
        {t.basis.text && <Pair label="依据">{t.basis.text}</Pair>}
      </dl>
    </li>
  );
}
