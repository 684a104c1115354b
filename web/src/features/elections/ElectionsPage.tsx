import { Link } from "react-router";
import type { ElectionPart, ElectionRow } from "../../api/types";
import { WorkbookButton } from "../../components/Downloads";
import { UnitFilter } from "../../components/Filters";
import { LinkButton } from "../../components/LinkButton";
import { ListPage } from "../../components/ListPage";
import { useFilters } from "../../components/useFilters";
import { plainDay, shortDay } from "../../lib/dates";
import { nextOf } from "../../lib/dayMarks";
import { compact } from "../../lib/filters";
import { rosterLink, useElections, workbookLink } from "./api";
import { VotingNow } from "./attendance/VotingNow";
import { Committees } from "./Committees";
import { ExpiringTerms } from "./ExpiringTerms";
import { OutcomeTag, QuorumLine } from "./Outcome";
import { PartyElections } from "./PartyElections";
import { StreetTotals } from "./StreetTotals";
import { VotingDay } from "./VotingDay";
import "./elections.css";

/** Lists the communities' elections with their progress towards election day. */
export function Component() {
  const [search] = useFilters();
  const filter = compact({ unit: search.get("unit") ?? undefined });
  return (
    <ListPage
      title="换届选举"
      hint="查看各社区换届进度，存在问题的社区排在前列。党组织换届见下方。"
      actions={
        <div className="row">
          <LinkButton to="/elections/terms">各社区任期</LinkButton>
          <LinkButton to={`/elections/papers?${new URLSearchParams({ ...filter })}`}>批量打印</LinkButton>
          <WorkbookButton href={rosterLink(filter)} label="两委花名册" />
          <WorkbookButton href={workbookLink(filter)} />
        </div>
      }
      pages={useElections(filter)}
      emptyTitle="暂无在办的居委会换届"
      empty="街道可在「发起事项」中选择「换届工作」。已完成选举的社区列在下方「两委班子」。"
      widen="可选择上一级单位查看。"
      filters={<UnitFilter label="街道或社区" />}
      above={
        <>
          <VotingNow filter={filter} />
          <ExpiringTerms filter={filter} />
        </>
      }
      below={
        <>
          <PartyElections filter={filter} />
          <StreetTotals filter={filter} />
          <Committees filter={filter} />
        </>
      }
    >
      {(rows) => (
        <ul>
          {rows.map((r) => (
            <Row key={r.case.number} of={r} />
          ))}
        </ul>
      )}
    </ListPage>
  );
}

/** What a part says in place of its day. */
const partWords: Partial<Record<ElectionPart["state"], string>> = {
  done: "已办",
  late: "已过期",
  today: "今天",
  failed: "不成立",
};

/** A day of another year has its year on a line of its own: a part is too narrow for both. */
function dayLines(part: ElectionPart): string[] {
  const text = partWords[part.state] ?? plainDay(part.day);
  return text.replace("年", "年\n").split("\n");
}

function Row({ of: r }: { of: ElectionRow }) {
  // While a result is awaited, or another ballot is needed, the case knows better than the plan what comes next.
  const undecided = r.outcome !== undefined && r.outcome.state !== "decided" && r.left <= 0;
  const next = undecided ? undefined : nextOf(r.line);
  const notes = [...new Set([...(r.boxes ?? []), ...(r.rulings ?? []).map((ruling) => ruling.text)])];
  return (
    <li className="election-row">
      <div className="cell-title">
        <Link to={`/elections/${encodeURIComponent(r.case.number)}`}>{r.case.title}</Link>
        <span className="muted num">
          <VotingDay of={r} />
        </span>
      </div>
      <ol className="election-parts">
        {r.parts.map((p) => (
          <li key={p.title} className={`election-part election-part-${p.state}`}>
            <span>{p.title}</span>
            {dayLines(p).map((line) => (
              <span key={line} className="num">
                {line}
              </span>
            ))}
          </li>
        ))}
      </ol>
      <div>
        {r.late > 0 && <span className="tag tag-red">{r.late} 项已过期</span>}{" "}
        {next ? (
          <span>
            {next.title} <span className="muted num election-when">{shortDay(next.day)}</span>
          </span>
        ) : (
          <span className="muted">{r.case.next_title || (undecided ? "" : "各项均已办理")}</span>
        )}
      </div>
      {r.outcome && r.quorum && r.turnout && (
        <p className="election-outcome">
          <span className="muted num">
            {r.ballot} {shortDay(r.turnout.day)}
          </span>{" "}
          <OutcomeTag of={r.outcome} />{" "}
          <QuorumLine of={r.quorum} counted={r.turnout.counted} stations={r.turnout.stations} />
        </p>
      )}
      {notes.length > 0 && (
        <ul className="election-outcome election-notes">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
    </li>
  );
}
