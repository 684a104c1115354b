import { Alert, Checkbox } from "antd";
import { type ReactNode, useMemo, useState } from "react";
import { Link, useSearchParams } from "react-router";
import type { CaseDetail, EventView } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Abridged } from "../../components/Abridged";
import { ChangedValues } from "../../components/ChangedValues";
import { Loaded } from "../../components/Loaded";
import { Avatar } from "../../components/Person";
import { FileList } from "../../components/Uploads";
import { useEvents } from "../../components/useCase";
import { clockTime, dayOf, longMoment, plainDay } from "../../lib/dates";
import { isSystem } from "../../lib/names";
import { useCaseGraph } from "../flow/api";
import { findReplaced, isMain, type Line, linesOf, payloadOf, shortTextOf, stagesOf, textOf } from "./lines";

const recent = 5;

/** Of more lines than this, the earlier ones are listed on request. */
const listed = 8;

/** The last few acts in a case, in few words. */
export function RecentHistory({ detail }: CaseProps) {
  const whole = useSearchParams()[0].has("whole") ? "&whole=1" : "";
  const query = useEvents(detail);
  const events = query.data;
  const replaced = useMemo(() => findReplaced(events ?? []), [events]);
  const lines = linesOf(events?.filter(isMain) ?? [], replaced);
  return (
    <section className="panel panel-pad recent" aria-labelledby="recent-title">
      <div className="history-bar">
        <h2 id="recent-title">最近记录</h2>
        <Link to={`?tab=flow${whole}`} replace preventScrollReset aria-label="全部办理记录">
          全部
        </Link>
      </div>
      <Loaded query={query} rows={3}>
        {() => (
          <ol className="history">
            {lines
              .slice(-recent)
              .reverse()
              .map((line) => (
                <Item key={line.event.seq} event={line.event}>
                  {!isSystem(line.event.actor) && <Avatar name={line.event.actor.name} />}
                  <p>
                    <Words line={line} text={shortTextOf(line)} detail={detail} replaced={replaced} />
                  </p>
                </Item>
              ))}
          </ol>
        )}
      </Loaded>
      {events && lines.length < recent && <Abridged detail={detail} />}
    </section>
  );
}

interface Props {
  detail: CaseDetail;
  /** The step that is selected in the picture. */
  step?: string;
  /** The value of `?tab=`: events lists every line, and opinions every line with an opinion. */
  part: string | null;
  onEveryStep: () => void;
}

/** The history of a case or of one step, the latest first: one line for each act, and on request the reminders and system records. */
export function History({ detail, step, part, onEveryStep }: Props) {
  const { number } = detail.case;
  const query = useEvents(detail);
  const events = query.data;
  const chosen = useCaseGraph(number).data?.steps.find((s) => s.id === step);
  const stages = chosen && (chosen.stages ?? []);
  const [routine, setRoutine] = useState(false);
  const [all, setAll] = useState(part === "events" || part === "opinions");
  const replaced = useMemo(() => findReplaced(events ?? []), [events]);
  const stageOf = useMemo(() => stagesOf(events ?? [], detail.tasks), [events, detail.tasks]);
  const isChosen = (e: EventView) => (routine || isMain(e)) && (!stages || stages.includes(stageOf.get(e.seq) ?? ""));
  const lines = linesOf(events?.filter(isChosen) ?? [], replaced).reverse();
  return (
    <section className="case-history" aria-labelledby="history-title">
      <div className="history-bar">
        <h2 id="history-title">办理记录</h2>
        {step ? (
          <button type="button" className="link-button" onClick={onEveryStep}>
            仅显示所选环节，查看全部
          </button>
        ) : (
          <span className="muted only-wide">点击图中环节，可查看其意见、期限和依据</span>
        )}
        <Checkbox checked={routine} onChange={(e) => setRoutine(e.target.checked)}>
          显示提醒和系统记录
        </Checkbox>
      </div>
      {routine &&
        detail.account_notes?.map((note) => <Alert key={note.text} type="warning" showIcon title={note.text} />)}
      <Loaded query={query} rows={4}>
        {() => (
          <ol className="history">
            {(all ? lines : lines.slice(0, listed)).map((line) => (
              <Item key={line.event.seq} event={line.event} timed={routine}>
                <p>
                  <Words line={line} text={textOf(line)} detail={detail} replaced={replaced} />
                  {routine && <span className="muted"> {[...line.about, `记录 ${line.event.seq}`].join("、")}</span>}
                </p>
                <Particulars event={line.event} open={part === "opinions" || Boolean(step)} />
              </Item>
            ))}
            {lines.length === 0 && !detail.abridged && <li className="muted">该环节暂无办理记录。</li>}
          </ol>
        )}
      </Loaded>
      {!all && lines.length > listed && (
        <button type="button" className="link-button" onClick={() => setAll(true)}>
          更早的 {lines.length - listed} 条记录
        </button>
      )}
      <Abridged detail={detail} />
      {routine && detail.filing.form_hash && <p className="num hash">申请表核对码 {detail.filing.form_hash}</p>}
    </section>
  );
}

function Item({ event, timed, children }: { event: EventView; timed?: boolean; children: ReactNode }) {
  const day = plainDay(dayOf(event.at));
  return (
    <li className={isMain(event) ? "event" : "event muted"}>
      <time className="num" dateTime={event.at} title={longMoment(event.at)}>
        {timed ? `${day} ${clockTime(event.at)}` : day}
      </time>
      <div className="event-body">{children}</div>
    </li>
  );
}

interface WordsProps {
  line: Line;
  text: string;
  detail: CaseDetail;
  replaced: Map<number, string>;
}

/** The sentence of a line, with a link on the notice or child case that it names, and links to the notices that the act has published. */
function Words({ line, text, detail, replaced }: WordsProps) {
  const { event } = line;
  const { notice, case: child, name = "" } = payloadOf(event);
  // The titles of a case's notices begin with its own.
  const shorten = (words: string) => words.replace(`《${detail.case.title}：`, "《");
  const noticePage = (id = "") => `/notices/${encodeURIComponent(id)}`;
  let words: ReactNode = text;
  if (event.type === "notice.posted") {
    words = linkWithin(shorten(text), shorten(text).match(/《.*》/)?.[0] ?? "", noticePage(notice));
  } else if (child && detail.family?.children.some((c) => c.number === child)) {
    words = linkWithin(text, name, `/cases/${encodeURIComponent(child)}`);
  }
  return (
    <>
      {words}
      <Replaced how={line.replaced} />
      {line.notices.map((n) => (
        <span key={n.seq}>
          <Link to={noticePage(payloadOf(n).notice)}>
            {shorten(`《${payloadOf(n).subject ?? payloadOf(n).title}》`)}
          </Link>
          <Replaced how={replaced.get(n.seq)} />
        </span>
      ))}
    </>
  );
}

/** Makes a link of the first occurrence of some words in a text. */
function linkWithin(text: string, words: string, to: string): ReactNode {
  const at = words ? text.indexOf(words) : -1;
  if (at < 0) {
    return text;
  }
  return (
    <>
      {text.slice(0, at)}
      <Link to={to}>{words}</Link>
      {text.slice(at + words.length)}
    </>
  );
}

const Replaced = ({ how }: { how?: string }) => how && <span className="tag tag-yellow corrected-tag">{how}</span>;

/** The opinion, the changed values and the files of an event. More than a short line of them is folded. */
function Particulars({ event, open }: { event: EventView; open: boolean }) {
  // The note of a notice that the system has published is its text.
  const note = event.type === "notice.posted" && isSystem(event.actor) ? "" : (event.note ?? "");
  const changes = event.changes ?? [];
  const files = event.attachments ?? [];
  const whole = (
    <>
      {changes.length > 0 && <ChangedValues changes={changes} />}
      {note && <blockquote className="event-note pre">{note}</blockquote>}
      {files.length > 0 && <FileList files={files} />}
    </>
  );
  const text = note + changes.map((c) => c.title + c.was + c.now).join("");
  if (text.length <= 50 && !text.includes("\n") && files.length <= 1) {
    return whole;
  }
  const parts = [changes.length > 0 && `修改 ${changes.length} 处`, files.length > 0 && `${files.length} 个附件`, note];
  return (
    <details open={open}>
      <summary>{parts.filter(Boolean).join("，")}</summary>
      {whole}
    </details>
  );
}
