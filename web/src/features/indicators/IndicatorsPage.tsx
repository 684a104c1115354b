import { Select } from "antd";
import { HandbookLink } from "../../components/HandbookLink";
import { LinkButton } from "../../components/LinkButton";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PartialNotice } from "../../components/PartialNotice";
import { PlainTable } from "../../components/PlainTable";
import { PrintButton } from "../../components/PrintButton";
import { useFilters } from "../../components/useFilters";
import { useUnits } from "../../components/useUnits";
import { compact } from "../../lib/filters";
import { tags } from "../../lib/names";
import { unitTitle } from "../../lib/units";
import { type Scored, type Scores, useScores } from "./api";
import { fraction, noDataReason, points, summary, target, targetAsSet } from "./format";
import { PeriodSelect } from "./PeriodSelect";
import { SourceDrawer } from "./SourceDrawer";
import "./indicators.css";

/** Shows a unit's scores on the district's performance indicators, and what each was counted from. */
export function Component() {
  const [search, set] = useFilters();
  const given = (name: string) => search.get(name) ?? undefined;
  const scores = useScores(compact({ unit: given("unit"), from: given("from"), to: given("to") }));
  const open = scores.data?.systems.flatMap((s) => s.indicators).find((i) => i.title === given("indicator"));
  return (
    <div className="page">
      <PageHead
        title="指标"
        help={
          <>
            根据办件和台账自动计算，无需填报。<HandbookLink page="overview#指标">计算方法</HandbookLink>
          </>
        }
      >
        {scores.data?.may_change && (
          <LinkButton to={`/indicators/${encodeURIComponent(scores.data.district)}/edit`}>修改指标</LinkButton>
        )}
        <PrintButton />
      </PageHead>
      <Loaded query={scores} rows={8}>
        {(of) => (
          <>
            <Filters of={of} set={set} />
            <PartialNotice text={of.partial} />
            <p className="sentence-large" role="status">
              {summary(of.name, of.sum)}
            </p>
            {of.default && (
              <p className="muted">
                <span className="tag tag-grey">{tags.D}</span> 指标、分值和目标均为系统默认值，并非考核规定。
              </p>
            )}
            {of.systems.map((system) => (
              <SystemScores key={system.title} of={system} onOpen={(indicator) => set({ indicator })} />
            ))}
            <Formulas of={of} />
            {open && <SourceDrawer scores={of} of={open} onClose={() => set({ indicator: undefined })} />}
          </>
        )}
      </Loaded>
    </div>
  );
}

function Filters({ of, set }: { of: Scores; set: ReturnType<typeof useFilters>[1] }) {
  // In the order of the tree, never in that of their scores.
  const units = (useUnits().data ?? [])
    .filter((u) => ["district", "street", "community"].includes(u.level) || u.code === of.unit)
    .filter((u) => of.oversees.some((path) => u.path.startsWith(path)))
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map((u) => ({ value: u.code, label: unitTitle(u), level: u.level }));
  return (
    <search className="filters" aria-label="单位和期间">
      <Select
        aria-label="单位（含下级）"
        value={of.unit}
        labelRender={() => of.name}
        options={units}
        optionRender={(o) => <span className={`indicator-${o.data.level}`}>{o.label}</span>}
        showSearch={{ optionFilterProp: "label" }}
        onChange={(unit) => set({ unit })}
        style={{ width: 240 }}
      />
      <PeriodSelect from={of.from} to={of.to} onChange={set} />
      {of.communities > 1 && <span className="muted">含 {of.communities} 个社区</span>}
    </search>
  );
}

function Formulas({ of }: { of: Scores }) {
  return (
    <details>
      <summary>各项指标的算式</summary>
      <ul className="muted">
        {of.systems
          .flatMap((system) => system.indicators)
          .map((i) => (
            <li key={i.title}>
              {i.title}：{i.from}
            </li>
          ))}
      </ul>
    </details>
  );
}

function SystemScores({ of, onOpen }: { of: Scores["systems"][number]; onOpen: (title: string) => void }) {
  return (
    <section className="panel indicator-system" aria-label={of.title}>
      <h2>
        {of.title}
        <span className={of.sum.of > 0 ? "num" : "indicator-sub"}>
          {of.sum.of > 0 ? `${points(of.sum.tenths)} / ${of.sum.of} 分` : "暂无数据"}
        </span>
      </h2>
      <PlainTable className="plain-table num" titles={["指标", "实际", "目标", "得分"]}>
        {of.indicators.map((i) => (
          <Line key={i.title} of={i} onOpen={() => onOpen(i.title)} />
        ))}
      </PlainTable>
    </section>
  );
}

function Line({ of: i, onOpen }: { of: Scored; onOpen: () => void }) {
  const { counted } = i.score;
  return (
    <tr>
      <th scope="row" title={i.from}>
        {i.title}
      </th>
      <td data-title="实际">
        {counted ? (
          <button
            type="button"
            className="link-button"
            aria-label={`${i.title} ${fraction(i)}，查看来源`}
            onClick={onOpen}
          >
            {fraction(i)}
          </button>
        ) : (
          <>
            <span className="muted">暂无数据</span>
            <span className="indicator-sub">{noDataReason(i)}</span>
          </>
        )}
      </td>
      <td data-title="目标">
        {counted || !targetAsSet(i) ? target(i) : <span className="muted">—</span>}
        <span className="indicator-sub">{targetAsSet(i)}</span>
      </td>
      <td data-title="得分">
        {counted ? <strong>{points(i.score.tenths)}</strong> : <span className="muted">—</span>}
        <span className="muted"> / {i.weight}</span>
        {counted && (
          <span className="indicator-bar" aria-hidden>
            <i style={{ width: `${(i.score.tenths * 10) / i.weight}%` }} />
          </span>
        )}
      </td>
    </tr>
  );
}
