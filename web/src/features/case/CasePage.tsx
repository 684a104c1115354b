import { EditOutlined, PrinterOutlined } from "@ant-design/icons";
import { Alert, Button, Tabs } from "antd";
import { lazy, Suspense, useEffect, useState } from "react";
import { Link, useParams } from "react-router";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { features } from "../../app/features";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { anyField } from "../../components/CorrectLink";
import { DocumentList } from "../../components/documents/DocumentList";
import { Loaded } from "../../components/Loaded";
import { Sentence } from "../../components/Sentence";
import { CardTag, StateTag } from "../../components/Tags";
import { useCase } from "../../components/useCase";
import { useFilters } from "../../components/useFilters";
import { oneOf } from "../../lib/filters";
import { openTaskOf } from "../../lib/tasks";
import { ActDrawer } from "../act/ActDrawer";
import { answersOf } from "../act/actions";
import { useMarkRead } from "../act/useMarkRead";
import { PendingCorrection } from "../correct/PendingCorrection";
import { SimilarCases } from "../lists/SimilarCases";
import { ActionPanel } from "./ActionPanel";
import { ArchiveTab } from "./ArchiveTab";
import { CaseObjections } from "../act/CaseObjections";
import { LinkedCases } from "./LinkedCases";
import { MaterialTab } from "./MaterialTab";
import { NoticeTab } from "./NoticeTab";
import { OpinionTab } from "./OpinionTab";
import { Receipt } from "./Receipt";
import { RuntimeTab } from "./RuntimeTab";
import { StageBar } from "./StageBar";
import { Timeline } from "./Timeline";
import { VerifyBadge } from "./VerifyBadge";
import { Waiting } from "./Waiting";
import "./case.css";

const CaseFlow = lazy(() => import("../flow/CaseFlow"));
const CorrectDrawer = lazy(() => import("../correct/CorrectDrawer"));

const tabs = [
  "events",
  "days",
  "deadlines",
  "forecast",
  "materials",
  "documents",
  "notices",
  "opinions",
  "archive",
  "inside",
] as const;

export function Component() {
  const { number = "" } = useParams();
  const query = useCase(number);
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(detail) => <CaseView detail={detail} key={number} />}
      </Loaded>
    </div>
  );
}

/** Where is it, who has it, what did everyone say? */
function CaseView({ detail }: { detail: CaseDetail }) {
  const { case: c } = detail;
  useMarkRead(detail);
  const [search, set] = useFilters();
  const [acting, setActing] = useState<ActionOffer[]>();
  const tab = oneOf(search.get("tab"), tabs) ?? "events";
  const wanted = search.get("act") ?? openTaskOf(detail, search.get("amend"));
  const correcting = search.get("correct");
  const watches = useMe().menu.includes("ops");
  const links = features.flatMap((f) => f.caseLinks?.(detail) ?? []);

  // A link from the desk, or the button of an amendment, opens the drawer of its task at once.
  useEffect(() => {
    if (wanted) {
      const offers = answersOf(detail.actions, wanted);
      if (offers.some((o) => o.allowed)) {
        setActing(offers);
      }
      set({ act: undefined, amend: undefined, console: undefined });
    }
  }, [wanted, detail.actions, set]);

  const flow = (
    <Suspense>
      <CaseFlow number={c.number} selected={search.get("step") ?? undefined} onSelect={(step) => set({ step })} />
    </Suspense>
  );
  return (
    <>
      <div className="page-head">
        <div className="grow">
          <p className="muted num">
            <Link to="/cases">办件</Link> / {c.number}
          </p>
          <h1>{c.title}</h1>
          <p className="row case-meta">
            <StateTag state={c.state} name={c.state_name} />
            <CardTag card={c.card} />
            <span className="muted">
              {c.kind_name} · {c.unit_name} {c.initiator_name}
              {c.reference && ` · 对方编号 ${c.reference}`}
            </span>
            <VerifyBadge number={c.number} head={detail.head} />
          </p>
        </div>
        {links.map(({ to, label, primary }) => (
          <Link key={to} to={to}>
            <Button type={primary ? "primary" : "default"}>{label}</Button>
          </Link>
        ))}
        <Button icon={<EditOutlined aria-hidden />} onClick={() => set({ correct: anyField })}>
          更正
        </Button>
        {detail.procedure.slip && (
          <Link to={`/cases/${encodeURIComponent(c.number)}/slip`}>
            <Button icon={<PrinterOutlined aria-hidden />}>给居民的查询单</Button>
          </Link>
        )}
        <Link to={`/cases/${encodeURIComponent(c.number)}/print`}>
          <Button icon={<PrinterOutlined aria-hidden />}>{detail.procedure.refuses ? "打印回执" : "打印审批表"}</Button>
        </Link>
      </div>

      <Sentence of={detail.sentence} large />
      <StageBar detail={detail} />

      <div className="case-columns">
        <div className="stack">
          <Receipt number={c.number} />
          {detail.account_notes?.map((note) => (
            <Alert key={note.text} type="warning" showIcon title={note.text} />
          ))}
          <PendingCorrection detail={detail} />
          <SimilarCases detail={detail} />
          <Waiting detail={detail} />
          <CaseObjections detail={detail} />
          <Slot name="casePanels" props={{ detail }} />
          <LinkedCases of={detail.family} readsOnly={detail.reads_only} />
          <div className="panel case-tabs">
            <Tabs
              activeKey={tab}
              onChange={(key) => set({ tab: key === "events" ? undefined : key })}
              items={[
                { key: "events", label: "经过", children: <Timeline number={c.number} /> },
                { key: "deadlines", label: "流程", children: flow },
                {
                  key: "materials",
                  label: `材料 ${detail.filing.attachments.length || ""}`,
                  children: <MaterialTab detail={detail} />,
                },
                {
                  key: "documents",
                  label: "文书",
                  children: (
                    <div className="tab-pad">
                      <DocumentList number={c.number} />
                    </div>
                  ),
                },
                {
                  key: "notices",
                  label: `公告 ${detail.notices.length || ""}`,
                  children: <NoticeTab detail={detail} />,
                },
                { key: "opinions", label: "意见", children: <OpinionTab detail={detail} /> },
                { key: "archive", label: "档案", children: <ArchiveTab number={c.number} /> },
                ...(watches ? [{ key: "inside", label: "运行", children: <RuntimeTab detail={detail} /> }] : []),
              ].map((item) => ({ ...item, destroyOnHidden: true }))}
            />
          </div>
        </div>
        <ActionPanel detail={detail} onAct={setActing} />
      </div>
      <ActDrawer detail={detail} offers={acting} onClose={() => setActing(undefined)} />
      {correcting && (
        <Suspense>
          <CorrectDrawer detail={detail} field={correcting} onClose={() => set({ correct: undefined })} />
        </Suspense>
      )}
    </>
  );
}
