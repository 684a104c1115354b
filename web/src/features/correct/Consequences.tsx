import { Button } from "antd";
import type { ReactNode } from "react";
import { ChangedValues } from "../../components/ChangedValues";
import { NoticeBody } from "../../components/notices/NoticeBody";
import { postTitle } from "../../lib/names";
import { FindingItem, IrregularNote } from "../launch/CheckPanel";
import type { CorrectableField, Preview } from "./api";
import "./consequences.css";
import "../../components/notice.css";

interface Props {
  preview: Preview;
  /** The fields that the user may correct, and has not chosen yet. */
  unchosen: CorrectableField[];
  onChoose: (field: string) => void;
}

/** What would follow from a correction, or why it would be refused. */
export function Consequences({ preview, unchosen, onChoose }: Props) {
  const findings = preview.findings.filter((f) => f.level !== "ok");
  const named = unchosen.filter(({ field }) => findings.some((f) => f.field?.split(".")[0] === field));
  const said = findings.length > 0 && (
    <div className="stack correct-doubts">
      <ul className="findings">
        {findings.map((f) => (
          <FindingItem key={`${f.code} ${f.field} ${f.message}`} finding={f} />
        ))}
      </ul>
      <IrregularNote findings={findings} />
      {named.map(({ field, title }) => (
        <Button key={field} onClick={() => onChoose(field)}>
          一并更正「{title}」
        </Button>
      ))}
    </div>
  );
  if (!preview.ok) {
    return (
      <>
        <h3>暂无法更正</h3>
        {said}
      </>
    );
  }
  const again = [preview.again.map((s) => s.title).join("、"), ...(preview.steps ?? [])].filter(Boolean).join("；");
  return (
    <>
      <h3>确认人</h3>
      {preview.confirmers.length === 0 && <p>无需他人确认，立即生效。</p>}
      {preview.confirmers.map(({ holder, people, why }) => (
        <div key={`${holder.unit} ${holder.role} ${holder.user}`}>
          {people && !holder.user && <strong>{people.join("、")} </strong>}
          {postTitle(holder)}
          <p className="muted">{why}</p>
        </div>
      ))}
      {said}
      <h3>更正影响</h3>
      <ChangedValues changes={preview.changes} />
      {preview.goes_back ? (
        <Effect tag="yellow" word={again ? "重办" : "调整"}>
          {again || "后续环节和期限按更正后的内容重新确定"}
          <p className="muted">
            其余已办环节仍然有效。{preview.confirmers.length > 0 && "确认前，其他待办暂不能办理。"}
          </p>
        </Effect>
      ) : (
        <Effect tag="grey" word="不变">
          {preview.affects_result
            ? "办件结果不变。更正内容可能影响原办理依据，该情况将记入办理记录。"
            : "已办环节无需重办"}
        </Effect>
      )}
      {preview.reissued.length > 0 && (
        <Effect tag="accent" word="更新">
          {preview.reissued.join("、")}
        </Effect>
      )}
      {preview.notices.length > 0 && (
        <Effect tag="accent" word="发出">
          <details open={preview.notices.length === 1}>
            <summary>更正公告 {preview.notices.length} 份</summary>
            {preview.notices.map((notice, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two notices can have one title
              <div key={i} className="correct-notice">
                <strong>{notice.title}</strong>
                <NoticeBody body={notice.body} />
              </div>
            ))}
          </details>
        </Effect>
      )}
    </>
  );
}

function Effect({ tag, word, children }: { tag: string; word: string; children: ReactNode }) {
  return (
    <div className="correct-effect">
      <span className={`tag tag-${tag}`}>{word}</span>
      <div>{children}</div>
    </div>
  );
}
