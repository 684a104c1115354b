import { Table, type TableColumnsType } from "antd";
import { Link } from "react-router";
import type { PollRow } from "../../api/types";
import { ExportButton } from "../../components/ExportButton";
import { SelectFilter, TextFilter, UnitFilter } from "../../components/Filters";
import { ListPage } from "../../components/ListPage";
import { DueTag } from "../../components/Tags";
import { useFilters } from "../../components/useFilters";
import { dayOf, lastDay, shortDay } from "../../lib/dates";
import { compact, oneOf } from "../../lib/filters";
import { chanceLabels, formatProject, grouped, pollStates } from "../../lib/votes";
import { withWaitWords } from "../../lib/waits";
import { requestWorkbook, usePolls } from "./api";
import "./polls.css";

const states = Object.keys(pollStates) as PollRow["state"][];

/** Lists the votes that the user may see, with progress, forecast and next step. */
export function Component() {
  const [search] = useFilters();
  const filter = compact({
    state: oneOf(search.get("state"), states),
    unit: search.get("unit") ?? undefined,
    text: search.get("text") ?? undefined,
  });
  const pages = usePolls(filter);
  return (
    <ListPage
      title="表决"
      hint="查看各项表决的参与情况、截止时间和结果。"
      actions={<ExportButton request={() => requestWorkbook(filter)} />}
      pages={pages}
      empty="社区或业委会发起「改造事项表决」后，您的岗位可查看的表决将在此列出。"
      widen="编号须完整输入，小区或事项可按关键字查询。"
      filters={
        <>
          <TextFilter placeholder="编号、小区、事项" width={212} />
          <SelectFilter
            name="state"
            label="状态"
            width={150}
            value={filter.state}
            options={Object.entries(pollStates).map(([value, [label]]) => ({ value, label }))}
          />
          <UnitFilter label="组织单位" width={170} />
        </>
      }
    >
      {(rows) => (
        <>
          <div className="only-wide">
            <Table<PollRow>
              rowKey="number"
              columns={columns}
              dataSource={rows}
              pagination={false}
              sticky={{ offsetHeader: 56 }}
              tableLayout="fixed"
              scroll={{ x: 980 }}
            />
          </div>
          <div className="only-narrow">
            <Cards rows={rows} />
          </div>
        </>
      )}
    </ListPage>
  );
}

const columns: TableColumnsType<PollRow> = [
  { title: "表决", key: "title", render: (_, p) => <Title of={p} /> },
  { title: "状态", key: "state", width: 112, render: (_, p) => <State of={p} /> },
  { title: "表决期", key: "window", width: 152, render: (_, p) => <Window of={p} /> },
  { title: "参与", key: "turnout", width: 100, render: (_, p) => <TurnoutOf of={p} /> },
  { title: "通过可能性", key: "chance", width: 228, render: (_, p) => <Chance of={p} /> },
  { title: "下一步", key: "next", width: 156, render: (_, p) => <Next of={p} /> },
];

/** The same list for a phone. */
function Cards({ rows }: { rows: PollRow[] }) {
  return (
    <ul>
      {rows.map((p) => (
        <li key={p.number} className="poll-card">
          <Title of={p} />
          <State of={p} />
          <div className="poll-card-two">
            <div>
              <span className="poll-label">表决期</span>
              <Window of={p} />
            </div>
            <div>
              <span className="poll-label">参与</span>
              <TurnoutOf of={p} />
            </div>
          </div>
          <Chance of={p} />
          <div>
            <span className="poll-label">下一步</span>
            <Next of={p} />
          </div>
        </li>
      ))}
    </ul>
  );
}

function Title({ of: p }: { of: PollRow }) {
  return (
    <div className="cell-title">
      <Link to={`/polls/${encodeURIComponent(p.number)}`}>{formatProject(p)}</Link>
      <span className="muted num">
        {p.number} · {p.unit_name}
      </span>
    </div>
  );
}

function State({ of: p }: { of: PollRow }) {
  const [words, tone] = pollStates[p.state] ?? [p.state, "grey"];
  return <span className={`tag tag-${tone}`}>{words}</span>;
}

function Window({ of: p }: { of: PollRow }) {
  if (!p.opens || !p.closes) {
    return <span className="muted">{p.platform ? "以官方平台为准" : "尚未确定"}</span>;
  }
  return (
    <span className="num">
      {shortDay(dayOf(p.opens))} 起
      <br />
      {shortDay(lastDay(p.closes))} 止{p.extended > 0 && <span className="tag tag-yellow">已延期</span>}
    </span>
  );
}

function TurnoutOf({ of: p }: { of: PollRow }) {
  const { turnout: t } = p;
  if (p.platform) {
    return <span className="muted">官方平台表决</span>;
  }
  if (t.voters === 0) {
    return <span className="muted">清册未确定</span>;
  }
  return (
    <span className="num">
      {grouped(t.ballots)}/{grouped(t.voters)} 票
      <br />
      <span className="muted">{t.heads_percent}</span>
    </span>
  );
}

function Chance({ of: p }: { of: PollRow }) {
  const [words, tone] = p.result
    ? [p.result, p.passed ? "accent" : "yellow"]
    : (chanceLabels[p.prospects.certain ? `${p.prospects.chance}!` : p.prospects.chance] ?? ["", "grey"]);
  return (
    <div className="poll-chance">
      <span className={`tag tag-${tone}`}>{words}</span>
      <span className="muted">{p.prospects.text}</span>
    </div>
  );
}

function Next({ of: p }: { of: PollRow }) {
  const { next } = p;
  if (!next.who && !next.title) {
    const running = next.state === "running" || next.state === "executing";
    return <span className="muted">{running ? "处于公示期或等待期，期满后自动进入下一环节" : "无需等待"}</span>;
  }

  const { next_who, next_title } = withWaitWords({ next_who: next.who, next_title: next.title });
  return (
    <div className="poll-next">
      <span>{[...new Set([next_who, next_title])].filter(Boolean).join("：")}</span>
      {next.day && <DueTag day={next.day} left={next.left} card={next.card} />}
    </div>
  );
}
