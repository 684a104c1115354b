import { Alert, Button } from "antd";
import type { Poll, VoteSheet } from "../../api/types";
import { attachmentUrl } from "../../api/upload";
import { useMe } from "../../app/session";
import { Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { moment } from "../../lib/dates";
import { type SheetFilter, useSheets } from "./api";
import { asideHint, mayEnterSecond } from "./entry";

/** How many numbers stand in the line above the forms; the list below them has all. */
const shown = 8;

/** Lists the paper ballots that await the user's second entry. Clicking a number loads it into the form. */
export function AwaitingSecondEntry({ poll, take }: { poll: Poll; take: (voter: string) => void }) {
  const me = useMe();
  const sheets = (useSheets(poll.number, "once").data ?? []).filter((s) => mayEnterSecond(s, me.user));
  return sheets.length > 0 && <SheetButtons sheets={sheets} take={take} />;
}

interface ButtonsProps {
  sheets: Pick<VoteSheet, "voter" | "channel">[];
  take: (voter: string) => void;
}

/** Shows the first numbers that await the user's entry as buttons. */
export function SheetButtons({ sheets, take }: ButtonsProps) {
  return (
    <Alert
      type="info"
      showIcon
      title="待您复录"
      description={
        <div className="row">
          {sheets.slice(0, shown).map((s) => (
            <Button key={s.voter} size="small" onClick={() => take(s.voter)}>
              {s.voter} 号{s.channel === "door" && "（入户）"}
            </Button>
          ))}
          {sheets.length > shown && <span className="muted">其余表决票将在以上各票录入后列出</span>}
        </div>
      }
    />
  );
}

/** Lists the paper ballots that do not count yet: the two entries differ, or the second is missing. */
export function SheetLists({ poll }: { poll: Poll }) {
  return (
    <>
      <List
        poll={poll}
        state="different"
        title="两次录入不一致"
        hint="以下表决票暂不计票，须由两人对照原票分别重新录入。"
      />
      <List poll={poll} state="once" title="待复录" hint="经另一人复录后方可计票；入户票由见证人复录。" />
    </>
  );
}

/** Lists what the witness has to look at: the ballots that were entered after the close, set aside or entered again. */
export function MarkedSheets({ poll }: { poll: Poll }) {
  return (
    <>
      {!poll.hidden && poll.entry_until && (
        <Alert
          type="warning"
          showIcon
          title="本次表决截止前可查看票数，录入人可能知悉票数差距。请监票人逐张核对原票。"
        />
      )}
      <List
        poll={poll}
        state="late"
        title="截止后录入"
        hint="以下表决票由录入人登记为截止前收到，已计票。请监票人核对原票。"
      />
      <List poll={poll} state="aside" title="不予计票及重新录入的表决票" hint={asideHint(poll)} />
    </>
  );
}

interface Props {
  poll: Poll;
  state: SheetFilter;
  title: string;
  hint: string;
}

function List({ poll, state, title, hint }: Props) {
  const pages = useSheets(poll.number, state);
  if (!pages.error && !pages.data?.length) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-label={title}>
      <div>
        <h2>{title}</h2>
        <p className="muted">{hint}</p>
      </div>
      <Loaded query={pages}>
        {(sheets) => (
          <ul className="versions">
            {sheets.map((s) => (
              <li key={s.voter} className="version">
                <span>
                  <strong className="num">{s.voter} 号</strong> {s.channel === "door" && "入户，"}
                  {readings(s)}
                  {s.channel === "door" &&
                    (s.files ?? []).map((id, i) => (
                      <a key={id} href={attachmentUrl(id)} target="_blank" rel="noreferrer">
                        {` 查看照片${i > 0 ? i + 1 : ""}`}
                      </a>
                    ))}
                </span>
              </li>
            ))}
          </ul>
        )}
      </Loaded>
      <LoadMore pages={pages} />
    </section>
  );
}

/** Who read the paper and when. Nobody learns here what the other has read. */
function readings({ first, second, past, aside, late, received, former, state }: VoteSheet): string {
  return [
    ...(former ?? []).flatMap((f) => [
      ...(f.entries ?? []).map((e) => `${e.name} ${moment(e.at)} 录入`),
      f.counted
        ? `${f.aside.name} ${moment(f.aside.at)} 对已计入的票发起重新录入（${f.aside.reason}）`
        : `${f.aside.name} ${moment(f.aside.at)} 曾登记不计入（${f.aside.reason}），此后已重新录入`,
    ]),
    late && received && `${moment(received)} 前收到`,
    ...(past ?? []).map((e) => `${e.name} ${moment(e.at)} 录入（已重录）`),
    first && `${first.name} ${moment(first.at)} 初录`,
    second && `${second.name} ${moment(second.at)} 复录`,
    former?.length && state === "counted" && "现已计票",
    aside && `${aside.name ?? "开票时"} ${moment(aside.at)} 登记不计入：${aside.reason}`,
  ]
    .filter(Boolean)
    .join("，");
}
