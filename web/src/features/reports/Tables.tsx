import { Table, type TableColumnsType, type TableProps } from "antd";
import type { Figures, KindFigures, MonthFigures, StageFigures, UnitFigures, WaitFigures } from "../../api/types";
import { Folded } from "./Folded";
import { byStreet, cards, formatCounts, formatLimit, formatShares, hasTasks, share, took } from "./figures";

interface Row {
  key: string;
  title: string;
  /** Below the title. */
  sub?: string;
  figures: Figures;
  /** What is overdue now. */
  late?: string;
}

/** The columns that the tables of the performance report share. A row with a count of zero shows no durations. */
function columns<T extends Row>(heading: string): TableColumnsType<T> {
  const number = (key: "median" | "p90" | "longest") => (_: unknown, r: T) =>
    r.figures.count === 0 ? "—" : took(r.figures[key]);
  return [
    {
      title: heading,
      key: "title",
      render: (_, r) => (
        <>
          {r.title}
          {r.sub && <span className="report-sub">{r.sub}</span>}
        </>
      ),
    },
    { title: "办理（次）", key: "count", width: 92, align: "right", render: (_, r) => r.figures.count },
    { title: "中位数", key: "median", width: 84, align: "right", render: number("median") },
    { title: "90%办结用时", key: "p90", width: 112, align: "right", render: number("p90") },
    {
      title: "超期数/有期限待办",
      key: "late",
      width: 150,
      align: "right",
      render: (_, r) => (
        <>
          {share(r.figures.late, r.figures.dated)}
          {r.figures.silent > 0 && <span className="report-sub">其中逾期未反馈 {r.figures.silent} 次</span>}
          {r.figures.backfilled ? <span className="report-sub">另有事后补录 {r.figures.backfilled} 次</span> : null}
          {r.late && <span className="report-sub">{r.late}</span>}
        </>
      ),
    },
    {
      title: "退回数/办理数",
      key: "returned",
      width: 110,
      align: "right",
      render: (_, r) => share(r.figures.returned, r.figures.count),
    },
    { title: "红牌、黄牌", key: "cards", width: 110, align: "right", render: (_, r) => cards(r.figures) },
  ];
}

/** Shows the rows as cards, for a narrow screen. */
function Cards({ rows }: { rows: Row[] }) {
  return (
    <ul className="report-cards only-narrow">
      {rows.map(({ key, title, sub, figures: f, late }) => (
        <li key={key}>
          <span className="report-name">{title}</span>
          {sub && <span className="report-sub">{sub}</span>}
          <span className="num">
            {hasTasks(f) ? `${formatCounts(f)}。${formatShares(f)}` : "本期无办结记录"}
            {f.red + f.yellow > 0 && `；${cards(f)}`}
          </span>
          {late && <span className="report-late">{late}</span>}
        </li>
      ))}
    </ul>
  );
}

interface Props<T> {
  /** Of the first column. */
  heading: string;
  rows: T[];
  expandable?: TableProps<T>["expandable"];
}

/** Rows of figures: a table on a wide screen, and cards on a narrow one. */
function FigureTable<T extends Row>({ heading, rows, expandable }: Props<T>) {
  return (
    <>
      <Table<T>
        className="num only-wide"
        dataSource={rows}
        pagination={false}
        size="small"
        expandable={expandable}
        columns={columns<T>(heading)}
      />
      <Cards rows={rows} />
    </>
  );
}

const overdue = (u: UnitFigures) => (u.overdue_now > 0 ? `当前超期未办 ${u.overdue_now} 项` : "");

function period(s: StageFigures): string {
  const limit = `${formatLimit(s)}${s.limit && s.shared ? "（与其他环节共用）" : ""}`;
  if (s.figures.count === 0) {
    return limit;
  }
  return `${limit}，${s.figures.longest === 0 ? "已办理的均在当日办结" : `最长 ${s.figures.longest} 个工作日`}`;
}

/** Each stage, and each unit in it. */
export function StageTable({ of: k }: { of: KindFigures }) {
  const stages = k.stages.filter((s) => hasTasks(s.figures));
  return (
    <FigureTable
      heading="环节（用时按工作日计）"
      rows={stages.map((s) => ({ key: s.stage, title: s.title, sub: period(s), figures: s.figures, units: s.units }))}
      expandable={{
        rowExpandable: (s) => s.units.length > 0,
        expandedRowRender: (s) => <UnitTable rows={s.units} />,
      }}
    />
  );
}

/** Up to how many units are shown without folding. */
const unfolded = 10;

/** The units in the order of the tree: nobody is ranked. Of many units, the communities of each street are folded into one line. */
export function UnitTable({ rows }: { rows: UnitFigures[] }) {
  if (rows.length <= unfolded) {
    return <UnitRows rows={rows} />;
  }
  const { others, streets } = byStreet(rows);
  return (
    <>
      {others.length > 0 && (
        <UnitGroup title={`${others.length} 个部门、街道`} rows={others} open={others.length <= unfolded} />
      )}
      {streets.map(([street, communities]) => (
        <UnitGroup key={street} title={`${street}的 ${communities.length} 个社区`} rows={communities} />
      ))}
    </>
  );
}

function UnitGroup({ title, rows, open }: { title: string; rows: UnitFigures[]; open?: boolean }) {
  const sum = (of: (u: UnitFigures) => number) => rows.reduce((n, u) => n + of(u), 0);
  const now = sum((u) => u.overdue_now);
  const summary = (
    <>
      {title}{" "}
      <span className="count">
        {formatCounts({ count: sum((u) => u.figures.count), silent: sum((u) => u.figures.silent) })}；超期共{" "}
        {sum((u) => u.figures.late)} 次
      </span>{" "}
      {now > 0 && <span className="report-late">当前超期未办 {now} 项</span>}
    </>
  );
  return (
    <Folded summary={summary} open={open}>
      <UnitRows rows={rows} />
    </Folded>
  );
}

function UnitRows({ rows }: { rows: UnitFigures[] }) {
  const units = rows.map((u) => ({ key: u.unit, title: u.name, sub: u.above, figures: u.figures, late: overdue(u) }));
  return <FigureTable heading="单位（用时按工作日计）" rows={units} />;
}

/** The course of the months: a line for each. */
export function MonthTable({ rows }: { rows: MonthFigures[] }) {
  const months = rows.map((m) => ({
    key: m.month,
    title: `${m.month.slice(0, 4)}年${Number(m.month.slice(5))}月`,
    sub: m.cases > 0 ? `涉及 ${m.cases} 件办件` : undefined,
    figures: m.figures,
  }));
  return <FigureTable heading="月份" rows={months} />;
}

export function WaitTable({ rows }: { rows: WaitFigures[] }) {
  return (
    <Table<WaitFigures>
      className="num"
      rowKey="court"
      dataSource={rows}
      pagination={false}
      size="small"
      columns={[
        { title: "等待对象（用时按工作日计）", key: "court", render: (_, w) => w.court },
        { title: "次数", key: "count", width: 64, align: "right", render: (_, w) => w.count },
        { title: "合计", key: "days", width: 68, align: "right", render: (_, w) => w.days },
        { title: "中位数", key: "median", width: 76, align: "right", render: (_, w) => took(w.median) },
        {
          title: "90%办结用时",
          key: "p90",
          responsive: ["md"],
          width: 112,
          align: "right",
          render: (_, w) => took(w.p90),
        },
        {
          title: "最长",
          key: "longest",
          responsive: ["md"],
          width: 72,
          align: "right",
          render: (_, w) => took(w.longest),
        },
      ]}
    />
  );
}
