import { Table, type TableColumnsType } from "antd";
import { Link } from "react-router";
import { Pair } from "../../components/Pair";
import { dayOf, shortDay } from "../../lib/dates";
import type { Register, RegisterRow } from "./api";

interface Props {
  of: Register;
  rows: RegisterRow[];
  onOpen: (id: string) => void;
}

// A table has seven columns at most. The others, and long texts, are in the drawer of a row.
const maxColumns = 7;

/** The short columns that fit, in their order. Amounts are taken first, but leave room for one other column. */
export function shownColumns(columns: Register["columns"], room: number): Register["columns"] {
  const short = columns.filter((c) => c.type !== "long" && c.type !== "rows");
  const amounts = short.filter((c) => c.type === "money").slice(1 - room);
  const taken = [...new Set([...amounts, ...short])].slice(0, room);
  return short.filter((c) => taken.includes(c));
}

/** The rows of a register under its own columns; on a narrow screen each is a card. */
export function RowTable({ of: register, rows, onOpen }: Props) {
  const [first, ...others] = register.columns;
  const stated = register.states.length > 0;
  const own = shownColumns(others, maxColumns - (stated ? 4 : 3));
  const name = (r: RegisterRow) => (
    <button type="button" className="link-button register-name" onClick={() => onOpen(r.id)}>
      {r.name}
    </button>
  );
  const columns: TableColumnsType<RegisterRow> = [
    { title: first?.title, key: "name", width: "22%", render: (_, r) => name(r) },
    ...own.map((c) => ({
      title: c.title,
      key: `own ${c.title}`,
      align: c.type === "money" || c.type === "number" ? ("right" as const) : undefined,
      render: (_: unknown, r: RegisterRow) => r.values[c.title] ?? <span className="muted">—</span>,
    })),
    { title: "记入单位", key: "unit", dataIndex: "unit_name" },
    { title: "状态", key: "state", width: 90, hidden: !stated, render: (_, r) => <State of={r.state} /> },
    { title: "来源办件", key: "cases", width: 200, render: (_, r) => <Latest of={r} onOpen={onOpen} /> },
  ];
  return (
    <>
      <Table<RegisterRow>
        className="num only-wide register-table"
        rowKey="id"
        dataSource={rows}
        columns={columns}
        pagination={false}
        size="small"
        tableLayout="fixed"
        sticky
      />
      <ul className="register-cards only-narrow">
        {rows.map((r) => (
          <li key={r.id}>
            <div className="row">
              {name(r)} <State of={r.state} />
            </div>
            <dl className="pairs">
              {own.map((c) => r.values[c.title] && <TextPair key={c.title} title={c.title} text={r.values[c.title]} />)}
              <TextPair title="记入单位" text={r.unit_name} />
              <Pair label="来源办件">
                <Latest of={r} onOpen={onOpen} />
              </Pair>
            </dl>
          </li>
        ))}
      </ul>
    </>
  );
}

export function TextPair({ title, text }: { title: string; text?: string }) {
  return (
    <Pair label={title} className={text ? "pre" : "muted"}>
      {text || "未填写"}
    </Pair>
  );
}

export function State({ of }: { of?: string }) {
  return of ? <span className="tag tag-grey">{of}</span> : null;
}

/** The number of a case: a link for whoever may open it. */
export function CaseNumber({ of: e }: { of: RegisterRow["entries"][number] }) {
  return e.visible ? (
    <Link className="register-case" to={`/cases/${encodeURIComponent(e.case)}`}>
      {e.case}
    </Link>
  ) : (
    <span title={e.imported_by ? `${e.imported_by}导入` : "该办件不在您的查看范围内"}>{e.case}</span>
  );
}

/** The case that wrote a row last, and the way to the others. */
function Latest({ of: r, onOpen }: { of: RegisterRow; onOpen: Props["onOpen"] }) {
  const [last] = r.entries;
  const cases = new Set(r.entries.map((e) => e.case)).size;
  return (
    last && (
      <>
        <CaseNumber of={last} />
        <span className="register-sub">
          {shortDay(dayOf(last.at))}{" "}
          {cases > 1 && (
            <button type="button" className="link-button" onClick={() => onOpen(r.id)}>
              共 {cases} 件
            </button>
          )}
        </span>
      </>
    )
  );
}
