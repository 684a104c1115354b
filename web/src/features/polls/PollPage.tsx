import { Button, Tabs } from "antd";
import { useParams } from "react-router";
import type { Board } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { Loaded } from "../../components/Loaded";
import { PageHead, Trail } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { oneOf } from "../../lib/filters";
import { pollStates } from "../../lib/votes";
import Clerks from "../../components/clerks/Clerks";
import { useBoard } from "./api";
import { BallotsTab } from "./BallotsTab";
import { Gaps } from "./Gaps";
import { Objections } from "./Objections";
import { Overview } from "./Overview";
import { PollForecast } from "./PollForecast";
import { PollSteps } from "./PollSteps";
import { RollTab } from "./RollTab";
import { AreaAdvice } from "./Secrecy";
import { StartAgainOf } from "./StartAgain";
import { VisitsTab } from "./VisitsTab";
import "./poll.css";

const tabs = ["overview", "roll", "ballots", "visits", "objections"] as const;

/** The organiser's board for one vote. */
export function Component() {
  const { number = "" } = useParams();
  const query = useBoard(number);
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(board) => <BoardView board={board} />}
      </Loaded>
    </div>
  );
}

function BoardView({ board }: { board: Board }) {
  const { poll } = board;
  const [search, set] = useFilters();
  const tab = oneOf(search.get("tab"), tabs) ?? "overview";
  const [state, tone] = pollStates[poll.state] ?? [poll.state, "grey"];
  const casePath = `/cases/${encodeURIComponent(poll.number)}`;
  return (
    <>
      <PageHead
        trail={<Trail links={{ [casePath]: `办件 ${poll.number}` }} here="表决看板" />}
        title={poll.title}
        help={
          <span className="row case-meta">
            <span className={`tag tag-${tone}`}>{state}</span>
            <span className="muted">
              {poll.estate} · {poll.rule.title}
            </span>
          </span>
        }
      >
        {(poll.state === "final" || poll.state === "void") && <StartAgainOf number={poll.number} />}
        <Printing board={board} />
      </PageHead>
      <Gaps board={board} />
      <AreaAdvice board={board} />
      <PollSteps board={board} />
      <PollForecast board={board} />
      <Clerks number={poll.number} />
      <Tabs
        activeKey={tab}
        onChange={(key) => set({ tab: key === "overview" ? undefined : key, building: undefined, text: undefined })}
        items={[
          { key: "overview", label: "总览", children: <Overview board={board} /> },
          { key: "roll", label: "清册", children: <RollTab board={board} /> },
          { key: "ballots", label: "表决票", children: <BallotsTab board={board} /> },
          { key: "visits", label: "走访", children: <VisitsTab board={board} /> },
          {
            key: "objections",
            label: "结果异议",
            children: <Objections board={board} about="result" />,
          },
        ].map((item) => ({ ...item, destroyOnHidden: true }))}
      />
    </>
  );
}

/** Says why letters and ballots cannot be printed now. */
function whyUnprintable(poll: Board["poll"]): string {
  if (poll.platform) {
    return `本次表决在${poll.platform}进行，无需打印`;
  }
  if (poll.state !== "preparing") {
    return "表决已结束";
  }
  return poll.frozen ? "表决公告发布后方可打印" : "清册公示期满并确定后方可打印";
}

/** What goes on paper. What cannot be printed yet stays visible and says why. */
function Printing({ board: { poll, may } }: { board: Board }) {
  const base = `/polls/${encodeURIComponent(poll.number)}`;
  const dated = whyUnprintable(poll);
  const forVoters = [
    { to: "letters", label: "表决通知信和表决票", ok: may.letters, why: dated },
    { to: "sheets", label: "表决票（不含通知信）", ok: may.letters, why: dated },
  ];
  // Only the organiser and the clerks have the right `objections`.
  const printsForVoters = may.letters || (may.objections && !poll.result);
  const tally = { to: "tally", label: "计票表", ok: Boolean(poll.result), why: "计票后方可打印" };
  const things = printsForVoters ? [...forVoters, tally] : [tally];
  return (
    <div className="row">
      {things.map((t) =>
        t.ok ? (
          <LinkButton key={t.to} to={`${base}/${t.to}`}>
            打印{t.label}
          </LinkButton>
        ) : (
          <Button
            key={t.to}
            className="button-off"
            aria-disabled
            title={t.why}
            aria-label={`打印${t.label}，不可用：${t.why}`}
          >
            打印{t.label}
          </Button>
        ),
      )}
    </div>
  );
}
