import { Select } from "antd";
import dayjs from "dayjs";
import { useProcedures } from "../../api/procedures";
import type { Performance } from "../../api/types";
import { useToday } from "../../app/now";
import { Columns } from "../../components/Columns";
import { WorkbookButton } from "../../components/Downloads";
import { UnitFilter } from "../../components/Filters";
import { HandbookLink } from "../../components/HandbookLink";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PrintButton } from "../../components/PrintButton";
import { useFilters } from "../../components/useFilters";
import { compact } from "../../lib/filters";
import { AlteredCases } from "./AlteredCases";
import { WarnedPayments } from "./WarnedPayments";
import { type ReportFilter, usePerformance, workbookLink } from "./api";
import { Folded } from "./Folded";
import { formatCounts, hasTasks, isPeriod, quarters, summary } from "./figures";
import { PeriodSelect } from "./PeriodSelect";
import { StageMap } from "./StageMap";
import { MonthTable, StageTable, UnitTable, WaitTable } from "./Tables";
import "./reports.css";

/** The performance report: how long the stages take, by procedure, unit and month. */
export function Component() {
  const [search, set] = useFilters();
  const today = useToday();
  const quarter = quarters(today)[0] ?? { from: today, to: today };
  const [from, to] = [search.get("from"), search.get("to")];
  const chosen = isPeriod(from, to);
  const filter: ReportFilter = {
    from: chosen && from ? from : quarter.from,
    to: chosen && to ? to : quarter.to,
    ...compact({ kind: search.get("kind") ?? undefined, unit: search.get("unit") ?? undefined }),
  };
  const report = usePerformance(filter);
  return (
    <div className="page">
      <PageHead
        title="效能报表"
        help={
          <>
            各环节、各单位的办理用时按工作日计，期限中的「日」为自然日。
            <HandbookLink page="overview#期限看板效能报表">计算方法</HandbookLink>
          </>
        }
      >
        <PrintButton />
        <WorkbookButton href={workbookLink(filter)} />
      </PageHead>
      <Filters filter={filter} set={set} />
      <Loaded query={report} rows={8}>
        {(r) => <Report of={r} set={set} />}
      </Loaded>
    </div>
  );
}

interface FiltersProps {
  filter: ReportFilter;
  set: (changes: Record<string, string | undefined>) => void;
}

function Filters({ filter, set }: FiltersProps) {
  const kinds = useProcedures();
  return (
    <search className="filters" aria-label="筛选报表">
      <PeriodSelect from={filter.from} to={filter.to} onChange={set} />
      <Select
        aria-label="事项"
        value={filter.kind ?? ""}
        onChange={(kind) => set({ kind: kind || undefined })}
        style={{ width: 170 }}
        options={[
          { value: "", label: "全部事项" },
          ...(kinds.data ?? []).map((k) => ({ value: k.kind, label: k.name })),
        ]}
      />
      <UnitFilter label="单位（含下级）" placeholder="全部单位" />
    </search>
  );
}

function Report({ of: r, set }: { of: Performance; set: FiltersProps["set"] }) {
  const overdue = r.units.reduce((n, u) => n + u.overdue_now, 0);
  const months = r.months.filter((m) => hasTasks(m.figures));
  const kinds = r.kinds.filter((k) => hasTasks(k.figures));
  return (
    <>
      <p className="sentence-large" role="status">
        {summary(r, overdue)}
      </p>
      {r.shows_altered && <AlteredCases of={r} />}
      <WarnedPayments of={r.warned_payments} />
      {kinds.length === 0 && (
        <div className="panel">
          <EmptyState title="本期无办结记录" hint="请选择其他期间、事项或单位。" />
        </div>
      )}
      {months.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-months">
          <h2 id="report-months">按月</h2>
          <div className="panel-pad">
            <Columns
              title="每月结束的待办（含逾期未反馈）"
              unit="次"
              of={months.map(({ month, figures }) => ({
                key: month,
                label: `${Number(month.slice(5))}月`,
                all: figures.count + figures.silent,
                late: figures.late,
              }))}
              chosen={r.to.startsWith(r.from.slice(0, 7)) ? r.from.slice(0, 7) : undefined}
              onChoose={(month) => set({ from: `${month}-01`, to: dayjs(month).endOf("month").format("YYYY-MM-DD") })}
            />
          </div>
          <MonthTable rows={months} />
        </section>
      )}
      {kinds.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-kinds">
          <h2 id="report-kinds">各事项</h2>
          {kinds.map((k, i) => (
            <Folded
              key={`${k.kind}/${k === kinds[0]}`}
              open={i === 0}
              summary={
                <>
                  {k.name}{" "}
                  <span className="count">
                    {formatCounts(k.figures)}，涉及 {k.cases} 件办件
                    {k.figures.late > 0 && `；超期共 ${k.figures.late} 次`}
                  </span>
                </>
              }
            >
              <StageMap of={k} />
              <StageTable of={k} />
            </Folded>
          ))}
        </section>
      )}
      {r.units.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-units">
          <h2 id="report-units">各单位</h2>
          <UnitTable rows={r.units} />
        </section>
      )}
      {r.waits.length > 0 && (
        <section className="panel report-kind" aria-labelledby="report-waits">
          <h2 id="report-waits">等待外部办理的用时</h2>
          <WaitTable rows={r.waits} />
        </section>
      )}
    </>
  );
}
