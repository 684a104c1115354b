import { Button, Select } from "antd";
import { Link } from "react-router";
import { useToday } from "../../app/now";
import { Loaded } from "../../components/Loaded";
import { useFilters } from "../../components/useFilters";
import { useUnits } from "../../components/useUnits";
import { unitTitle } from "../../lib/units";
import { compact } from "../../lib/filters";
import { tags } from "../../lib/names";
import { type Scored, type Scores, useScores } from "./api";
import { fraction, noDataReason, periods, points, summary, target, targetAsSet } from "./format";
import { SourceDrawer } from "./SourceDrawer";
import "./indicators.css";

/** How does a unit stand, and on what? */
export function Component() {
  const [search, set] = useFilters();
  const given = (name: string) => search.get(name) ?? undefined;
  const scores = useScores(compact({ unit: given("unit"), from: given("from"), to: given("to") }));
  const open = scores.data?.systems.flatMap((s) => s.indicators).find((i) => i.title === given("indicator"));
  return (
    <div className="page">
      <div className="page-head">
        <div className="grow">
          <h1>指标</h1>
          <p className="muted">从办件和台账里算出，不用填报。一次看一个单位，不排名，不含个人。</p>
        </div>
        {scores.data?.may_change && (
          <Link to={`/indicators/${encodeURIComponent(scores.data.district)}/edit`}>
            <Button>修改指标</Button>
          </Link>
        )}
      </div>
      <Loaded query={scores} rows={8}>
        {(of) => (
          <>
            <Filters of={of} set={set} />
            <p className="sentence-large" role="status">
              {summary(of.name, of.sum)}
            </p>
            {of.default && (
              <p className="muted">
                <span className="tag tag-grey">{tags.D}</span>{" "}
                下面的指标、分值和目标是平台的默认值，不是考核规定；本区的系统管理员可以修改。
              </p>
            )}
            {of.systems.map((system) => (
              <SystemScores key={system.title} of={system} onOpen={(indicator) => set({ indicator })} />
            ))}
            <Notes />
            {open && <SourceDrawer scores={of} of={open} onClose={() => set({ indicator: undefined })} />}
          </>
        )}
      </Loaded>
    </div>
  );
}

function Filters({ of, set }: { of: Scores; set: ReturnType<typeof useFilters>[1] }) {
  const groups = periods(useToday());
  const period = `${of.from}/${of.to}`;
  const known = groups.some((g) => g.options.some((o) => o.value === period));
  const other = { label: "其他", options: [{ value: period, label: `${of.from} 至 ${of.to}` }] };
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
      <Select
        aria-label="期间"
        value={period}
        options={known ? groups : [...groups, other]}
        onChange={(v) => {
          const [from, to] = v.split("/");
          set({ from, to });
        }}
        style={{ width: 200 }}
      />
      {of.communities > 1 && <span className="muted">含 {of.communities} 个社区</span>}
    </search>
  );
}

function SystemScores({ of, onOpen }: { of: Scores["systems"][number]; onOpen: (title: string) => void }) {
  return (
    <section className="panel indicator-system" aria-label={of.title}>
      <h2>
        {of.title}
        <span className={of.sum.of > 0 ? "num" : "indicator-sub"}>
          {of.sum.of > 0 ? `${points(of.sum.tenths)} / ${of.sum.of} 分` : "没有数据"}
        </span>
      </h2>
      <table className="plain-table num">
        <thead>
          <tr>
            <th scope="col">指标和来源</th>
            <th scope="col">实际</th>
            <th scope="col">目标</th>
            <th scope="col">得分</th>
          </tr>
        </thead>
        <tbody>
          {of.indicators.map((i) => (
            <Line key={i.title} of={i} onOpen={() => onOpen(i.title)} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Line({ of: i, onOpen }: { of: Scored; onOpen: () => void }) {
  const { counted } = i.score;
  return (
    <tr>
      <th scope="row">
        <strong>{i.title}</strong>
        <span className="indicator-sub">{i.from}</span>
      </th>
      <td data-title="实际">
        {counted ? (
          <button
            type="button"
            className="indicator-link"
            aria-label={`${i.title} ${fraction(i)}，查看来源`}
            onClick={onOpen}
          >
            {fraction(i)}
          </button>
        ) : (
          <>
            <span className="muted">没有数据</span>
            <span className="indicator-sub">{noDataReason(i)}</span>
          </>
        )}
      </td>
      <td data-title="目标">
        {target(i)}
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

function Notes() {
  return (
    <section className="panel panel-pad indicator-notes" aria-labelledby="indicator-notes">
      <h2 id="indicator-notes">怎么算的</h2>
      <ul>
        <li>
          得分 = 分值 × 实际 ÷ 目标，达到目标得满分，超过不加分；保留一位小数，其余舍去。点「实际」里的数字看来源。
        </li>
        <li>件数的目标按期间的月数折算，不足一件算一件；写着「每个社区」的，再乘以在用的社区数。</li>
        <li>
          办结件数和答复的比例，计本单位及下级发起或办理过的办件；同一环节办了几轮的，只计期内的最后一轮。超期还没有办到这一环节的，计入分母。
        </li>
        <li>
          按期办理率计本单位及下级有期限的待办：期内办完的，超期后才转出或者撤销的，加上期末以前到期、至今还没有办的。
        </li>
        <li>件数、条数一件也没有的，得 0 分；比例没有分母的，才算没有数据。</li>
        <li>台账按期末的情况计，期间还没有结束的按现在的情况计。修改指标以后，以前的期间也按新的指标算。</li>
      </ul>
    </section>
  );
}
