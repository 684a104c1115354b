import { Button, Tabs } from "antd";
import { lazy, Suspense, useEffect, useState } from "react";
import { Link, useNavigate, useParams } from "react-router";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { features } from "../../app/features";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { anyField } from "../../components/CorrectLink";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { StateTag } from "../../components/Tags";
import { useCase } from "../../components/useCase";
import { useFilters } from "../../components/useFilters";
import { useIsNarrow } from "../../components/useIsNarrow";
import { openTaskOf } from "../../lib/tasks";
import { ActDrawer } from "../act/ActDrawer";
import { answersOf } from "../act/actions";
import { OpenedByLink } from "../act/openedByLink";
import { useMarkRead } from "../act/useMarkRead";
import { DetailsTab } from "./DetailsTab";
import { FilesTab } from "./FilesTab";
import { History, RecentHistory } from "./History";
import { Irregularities } from "./Irregularities";
import { MissedDeadlines } from "./MissedDeadlines";
import { MoreActions } from "./MoreActions";
import { MyTasks } from "./MyTasks";
import { RuntimeTab } from "./RuntimeTab";
import { Summary } from "./Summary";
import { tabOf } from "./tabs";
import "./case.css";

const CaseFlow = lazy(() => import("../flow/CaseFlow"));
const Clerks = lazy(() => import("../../components/clerks/Clerks"));
const DrafterOffer = lazy(() => import("../../components/clerks/Clerks").then((m) => ({ default: m.DrafterOffer })));
const Payments = lazy(() => import("./Payments"));
const CorrectDrawer = lazy(() => import("../correct/CorrectDrawer"));

export function Component() {
  const { number = "" } = useParams();
  const [search] = useFilters();
  const query = useCase(number, !search.has("whole"));
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(detail) => <CaseView detail={detail} key={number} />}
      </Loaded>
    </div>
  );
}

/** The page of one case. It shows what the case is about, who has to act by when, and what the user has to do. */
function CaseView({ detail }: { detail: CaseDetail }) {
  useMarkRead(detail);
  const [search, set] = useFilters();
  const [acting, setActing] = useState<ActionOffer[]>();
  const [linked, setLinked] = useState<ActionOffer[]>();
  const watches = useMe().menu.includes("ops");
  const part = search.get("tab");
  const tab = tabOf(part, watches);
  const step = search.get("step") ?? undefined;
  const wanted = search.get("act") ?? openTaskOf(detail, search.get("amend"));
  const correcting = search.get("correct");
  const mayPay = detail.abridged || detail.tasks.some((t) => t.options.some((o) => o.pays || o.answer === "paid"));

  // A link from the desk, or the button of an amendment, opens the drawer of its task or action at once.
  useEffect(() => {
    if (wanted) {
      const extensions = detail.actions.filter((a) => a.action === "extend" && !a.task);
      const offers = wanted === "extend" ? extensions : answersOf(detail.actions, wanted);
      if (offers.some((o) => o.allowed)) {
        setActing(offers);
        setLinked(offers);
      }
      set({ act: undefined, amend: undefined, console: undefined });
    }
  }, [wanted, detail.actions, set]);

  const flow = (
    <>
      <Suspense>
        <CaseFlow detail={detail} selected={step} onSelect={(id) => set({ step: id })} />
      </Suspense>
      <History detail={detail} step={step} part={part} onEveryStep={() => set({ step: undefined })} />
    </>
  );
  const tabs = [
    { key: "details", label: "详情", children: <DetailsTab detail={detail} unfolded={part === "materials"} /> },
    { key: "flow", label: "流程和记录", children: flow },
    { key: "files", label: "文件", children: <FilesTab detail={detail} part={part} /> },
    ...(watches ? [{ key: "inside", label: "运行", children: <RuntimeTab detail={detail} /> }] : []),
  ];
  return (
    <>
      <Head detail={detail} onAct={setActing} onCorrect={() => set({ correct: anyField })} />
      {detail.procedure.clerks && (
        <Suspense>
          <DrafterOffer number={detail.case.number} />
        </Suspense>
      )}
      <Summary detail={detail} />
      {mayPay && (
        <Suspense>
          <Payments number={detail.case.number} />
        </Suspense>
      )}
      <div className={tab === "flow" ? "case-columns case-wide" : "case-columns"}>
        <div className="case-side">
          <MyTasks detail={detail} onAct={setActing} />
          {detail.procedure.clerks && (
            <Suspense>
              <Clerks number={detail.case.number} />
            </Suspense>
          )}
          <Irregularities detail={detail} />
          <MissedDeadlines detail={detail} />
          {tab !== "flow" && <RecentHistory detail={detail} />}
        </div>
        <div className="panel case-tabs">
          <Tabs
            activeKey={tab}
            onChange={(key) => set({ tab: key === "details" ? undefined : key, step: undefined })}
            items={tabs}
            destroyOnHidden
          />
        </div>
      </div>
      <OpenedByLink value={acting === linked}>
        <ActDrawer detail={detail} offers={acting} onClose={() => setActing(undefined)} />
      </OpenedByLink>
      {correcting && (
        <Suspense>
          <CorrectDrawer detail={detail} field={correcting} onClose={() => set({ correct: undefined })} />
        </Suspense>
      )}
    </>
  );
}

interface HeadProps {
  detail: CaseDetail;
  onAct: (offers: ActionOffer[]) => void;
  onCorrect: () => void;
}

function Head({ detail, onAct, onCorrect }: HeadProps) {
  const { case: c } = detail;
  const navigate = useNavigate();
  const isNarrow = useIsNarrow();
  const print = `/cases/${encodeURIComponent(c.number)}/print`;
  const printLabel = detail.procedure.refuses ? "打印回执" : "打印审批表";
  const inMenu = [
    { key: "correct", label: "更正", onClick: onCorrect },
    { key: "print", label: printLabel, onClick: () => navigate(print) },
  ];
  const links = features.flatMap((f) => f.caseLinks?.(detail) ?? []);
  const trail = (
    <>
      <Link to="/cases">办件</Link> / {c.kind_name} / <span className="num">{c.number}</span>
      {c.reference && ` · 对方编号 ${c.reference}`}
    </>
  );
  const title = (
    <>
      {c.title} <StateTag state={c.state} name={c.end_name ?? c.state_name} />
    </>
  );
  return (
    <div className="case-head">
      <PageHead trail={trail} title={title}>
        <Slot name="caseButtons" props={{ detail }} />
        {links.map(({ to, label }) => (
          <Link key={to} to={to}>
            <Button tabIndex={-1}>{label}</Button>
          </Link>
        ))}
        {!isNarrow && (
          <>
            <Button onClick={onCorrect}>更正</Button>
            <Link to={print}>
              <Button tabIndex={-1} aria-label={printLabel}>
                打印
              </Button>
            </Link>
          </>
        )}
        <MoreActions detail={detail} onAct={onAct} leading={isNarrow ? inMenu : []} />
      </PageHead>
    </div>
  );
}
