import type { ReactNode } from "react";
import { Link } from "react-router";
import type { CaseDetail, CaseDocument } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Slot } from "../../app/Slot";
import { useDocuments } from "../../components/documents/api";
import { assignmentKind } from "../../components/documents/choice";
import { DocumentButtons, DownloadButton } from "../../components/documents/DocumentButtons";
import { Fold } from "../../components/Fold";
import { Loaded } from "../../components/Loaded";
import { withBase } from "../../lib/base";
import { dayOf, shortDay } from "../../lib/dates";
import { NoticeState } from "../notices/NoticeState";
import { useArchive } from "./api";
import { ExportArchive } from "./ExportArchive";
import { chooseOpenGroups, dividePapers, type Paper } from "./files";
import { PublicFiles } from "./PublicFiles";

interface Group {
  /** The value of `?tab=` that opens it. */
  key: string;
  title: string;
  names: string[];
  rows: ReactNode;
}

/** The tab that lists a case's documents, notices and attachments in groups. `part` may name the only group to open. */
export function FilesTab({ detail, part }: { detail: CaseDetail; part: string | null }) {
  const { number } = detail.case;
  const archive = useArchive(number);
  const documents = useDocuments([number]);
  const children = detail.family?.children.map((c) => c.number) ?? [];
  const { own, inChildren } = dividePapers(archive.data ?? [], number, children);
  const generated = documents.data?.filter((d) => d.kind !== "notice") ?? [];
  const existing = generated.filter((d) => d.at);
  const assignments = existing.filter((d) => d.kind === assignmentKind);
  const batch = assignments.length > 1 ? assignments : [];
  const made = existing.filter((d) => !batch.includes(d));
  const coming = detail.case.closed_at ? [] : generated.filter((d) => !d.at);
  const notices = [...detail.notices].reverse();
  const groups: Group[] = [
    {
      key: "documents",
      title: "文书",
      names: [...made.map((d) => d.title), ...(batch.length > 0 ? ["全部任务书"] : [])],
      rows: (
        <>
          {made.map(documentRow)}
          {batch[0] && (
            <Row name={`全部任务书（${batch.length} 份）`} at={batch[0].at}>
              <DocumentButtons kind={assignmentKind} cases={[number]} wordOnly={batch[0].word_only} />
            </Row>
          )}
        </>
      ),
    },
    { key: "assignments", title: "社区任务书", names: batch.map((d) => d.title), rows: batch.map(documentRow) },
    {
      key: "notices",
      title: "公告",
      names: notices.map((n) => shortTitle(n, detail)),
      rows: <Notices detail={detail} />,
    },
    { key: "archive", title: "附件", names: own.map((p) => p.name), rows: own.map(paperRow) },
    { key: "children", title: "子办件文件", names: inChildren.map((p) => p.name), rows: inChildren.map(paperRow) },
  ].filter((group) => group.names.length > 0);
  const named = groups.map((group) => group.key === part);
  const open = named.includes(true) ? named : chooseOpenGroups(groups.map((group) => group.names.length));
  return (
    <div className="case-details">
      <PublicFiles number={number} />
      <Loaded query={documents.data ? archive : documents} rows={6}>
        {() =>
          groups.map(({ key, title, names, rows }, i) => (
            <Fold
              key={key}
              title={title}
              summary={open[i] ? `${names.length} 份` : `${names.length} 份：${[...new Set(names)].join("、")}`}
              open={open[i]}
            >
              <ul>{rows}</ul>
            </Fold>
          ))
        }
      </Loaded>
      <Slot name="caseNotices" props={{ detail }} />
      {coming.length > 0 && (
        <Fold title="尚未生成的文书" summary={coming.map((d) => d.title).join("、")}>
          <ul>
            {coming.map((d) => (
              <Row
                key={`${d.kind} ${d.title}`}
                name={d.title}
                note={d.used ? "已使用，不再打印" : `生成条件：${d.waits_for}`}
              />
            ))}
          </ul>
        </Fold>
      )}
      <Fold title="完整档案" summary="导出为带签名的文件，可离线核验" open={part === "archive"}>
        <ExportArchive number={number} />
      </Fold>
    </div>
  );
}

function Row({ name, note, at, children }: { name: ReactNode; note?: string; at?: string; children?: ReactNode }) {
  return (
    <li className="paper-row">
      <span className="paper-name">{name}</span>
      {note && (
        <span className="muted paper-note" title={note}>
          {note}
        </span>
      )}
      {at && <span className="muted num">{shortDay(dayOf(at))}</span>}
      {children}
    </li>
  );
}

function documentRow(d: CaseDocument) {
  return (
    <Row key={`${d.kind} ${d.id}`} name={d.title} at={d.at}>
      <DocumentButtons kind={d.kind} cases={[d.case]} id={d.id} wordOnly={d.word_only} />
    </Row>
  );
}

function paperRow(p: Paper) {
  const name = p.file ? <a href={withBase(p.link)}>{p.name}</a> : <Link to={p.link}>{p.name}</Link>;
  return <Row key={`${p.link}${p.at}${p.what}`} name={name} at={p.at} note={p.what} />;
}

/** The title of a notice without that of its case. */
function shortTitle(n: CaseDetail["notices"][number], detail: CaseDetail): string {
  return n.no && n.subject ? `第 ${n.no} 号：${n.subject}` : n.title.replace(`${detail.case.title}：`, "");
}

/** What the case has published, the newest first. */
function Notices({ detail }: CaseProps) {
  const { notices, case: c } = detail;
  return notices
    .map((n, i) => (
      <li key={n.id} className="paper-row notice">
        <span className="paper-name">
          <Link to={`/notices/${encodeURIComponent(n.id)}`}>{shortTitle(n, detail)}</Link>{" "}
          {notices.slice(0, i).some((o) => o.title === n.title) && <span className="tag tag-yellow">再次公示</span>}
        </span>
        <NoticeState notice={n} />
        <DownloadButton kind="notice" cases={[c.number]} id={n.id.slice(c.number.length + 1)} />
      </li>
    ))
    .reverse();
}
