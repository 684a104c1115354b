import { Alert, Radio, Select } from "antd";
import { useToday } from "../../app/now";
import { WorkbookButton } from "../../components/Downloads";
import { UnitFilter } from "../../components/Filters";
import { HandbookLink } from "../../components/HandbookLink";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PrintButton } from "../../components/PrintButton";
import { useFilters } from "../../components/useFilters";
import { type Ledger, type LedgerFilter, useLedger, workbookLink } from "./api";
import { CasesDrawer } from "./CasesDrawer";
import { columns, type OpenCases, summary, totalRow } from "./figures";
import { LedgerTable } from "./LedgerTable";
import { Refusals } from "./Refusals";
import { WorkloadChart } from "./WorkloadChart";
import "./burden.css";

/** The burden ledger: the work and the money that departments have given to communities in a year. */
export function Component() {
  const [search, set] = useFilters();
  const thisYear = Number(useToday().slice(0, 4));
  const filter = { year: Number(search.get("year")) || thisYear, unit: search.get("unit") ?? undefined };
  const ledger = useLedger(filter);
  // Work is admitted weeks ahead, so the next year is offered too.
  const years = Array.from({ length: 7 }, (_, back) => thisYear + 1 - back);

  return (
    <div className="page">
      <PageHead
        title="减负台账"
        help={
          <>
            各社区承担的准入事项和拒绝的工作，点击数字可查看办件。
            <HandbookLink page="overview#减负台账">使用说明</HandbookLink>
          </>
        }
      >
        <PrintButton />
        <WorkbookButton href={workbookLink(filter)} />
      </PageHead>
      <search className="filters" aria-label="筛选台账">
        <Select
          aria-label="年度"
          value={filter.year}
          onChange={(year) => set({ year: String(year) })}
          options={years.map((year) => ({ value: year, label: `${year} 年` }))}
          style={{ width: 110 }}
        />
        <UnitFilter label="单位（含下级）" placeholder="按街道、社区或部门筛选" width={220} />
      </search>
      <Loaded query={ledger} rows={8}>
        {(loaded) => <Contents ledger={loaded} filter={filter} />}
      </Loaded>
    </div>
  );
}

function Contents({ ledger, filter }: { ledger: Ledger; filter: LedgerFilter }) {
  const [search, set] = useFilters();
  const isByDepartment = search.get("by") === "department";
  const open: OpenCases = (row, column) => set({ row: row.unit || undefined, figure: column.key });

  const total = totalRow(ledger);
  const openUnit = search.get("row") ?? "";
  const openRow = [total, ...ledger.communities, ...ledger.departments].find((row) => row.unit === openUnit);
  const openColumn = columns.find((column) => column.key === search.get("figure"));

  return (
    <>
      <p className="sentence-large" role="status">
        {summary(ledger)}
        <span className="burden-sub">统计范围：{ledger.coverage}。</span>
      </p>
      {ledger.unreadable && (
        <Alert type="warning" title={`${ledger.unreadable.join("、")} 的数据无法读取，未计入台账。请联系运维人员。`} />
      )}
      <WorkloadChart communities={ledger.communities} onOpen={open} />
      {ledger.communities.length === 0 ? (
        <div className="panel">
          <EmptyState title="该年度暂无准入事项" hint="请选择其他年度或单位。" />
        </div>
      ) : (
        <section className="panel" aria-label="台账明细">
          <div className="panel-pad">
            <Radio.Group
              aria-label="汇总方式"
              optionType="button"
              value={isByDepartment ? "department" : ""}
              onChange={(e) => set({ by: e.target.value || undefined })}
              options={[
                { value: "", label: `按社区（${ledger.communities.length}）` },
                { value: "department", label: `按部门（${ledger.departments.length}）` },
              ]}
            />
          </div>
          <LedgerTable
            heading={isByDepartment ? "部门" : "社区"}
            rows={[total, ...(isByDepartment ? ledger.departments : ledger.communities)]}
            onOpen={open}
          />
        </section>
      )}
      <Refusals refusals={ledger.refusals} filter={filter} />
      <details className="panel panel-pad">
        <summary>统计口径</summary>
        <ol className="burden-notes">
          {ledger.notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ol>
      </details>
      {openRow && openColumn && (
        <CasesDrawer
          filter={filter}
          row={openRow}
          column={openColumn}
          onClose={() => set({ row: undefined, figure: undefined })}
        />
      )}
    </>
  );
}
