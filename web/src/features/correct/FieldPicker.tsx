import { App, Button, Input } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail, FormData } from "../../api/types";
import { useAct } from "../../components/useAct";
import { useUnitName } from "../../components/useUnitName";
import { postTitle } from "../../lib/names";
import type { CorrectableField, CorrectableOpinion } from "./api";
import { type Choice, groupChoices, groupRefusals, isFinal } from "./draft";

interface Props {
  detail: CaseDetail;
  fields: CorrectableField[];
  opinions: CorrectableOpinion[];
  /** The form with what has been corrected so far. */
  form: FormData;
  /** What the search begins with. */
  searched?: string;
  onChoose: (field: string) => void;
}

/**
 * Lets the user choose which value of a case to correct, grouped by the step at which it was entered. For a value that
 * the user may not correct, it says who may, or why nobody may.
 */
export function FieldPicker({ detail, fields, opinions, form, searched = "", onChoose }: Props) {
  const [search, setSearch] = useState(searched);
  const unitName = useUnitName(detail.case.closed_at);
  const found = groupChoices(fields, opinions, detail.filing, form, search, unitName);
  const refusals = groupRefusals(found.flatMap((group) => group.choices));
  const groups = found
    .map(({ step, choices }) => ({ step, choices: choices.filter((c) => !isFinal(c)) }))
    .filter((group) => group.choices.length > 0);
  return (
    <div className="stack">
      <Input
        allowClear
        aria-label="查找更正项"
        placeholder="输入字段名称或有误的内容"
        value={search}
        onChange={(e) => setSearch(e.target.value)}
      />
      {groups.map(({ step, choices }) => (
        <section key={step} aria-label={`「${step}」环节填写的内容`}>
          <h4 className="correct-step">「{step}」环节填写的内容</h4>
          <ul>
            {choices.map((choice) => (
              <li key={choice.field} className="correct-choice">
                {choice.allowed ? (
                  <button type="button" className="correct-line" onClick={() => onChoose(choice.field)}>
                    <Value of={choice} />
                    <span className="correct-go">修改</span>
                  </button>
                ) : (
                  <ClosedChoice detail={detail} choice={choice} />
                )}
              </li>
            ))}
          </ul>
        </section>
      ))}
      {refusals.length > 0 && (
        <section aria-label="不可更正的内容">
          <h4 className="correct-step">不可更正的内容</h4>
          <ul>
            {refusals.map(({ why, titles }) => (
              <li key={why} className="correct-choice">
                <p className="correct-final">{titles.join("、")}</p>
                <p className="correct-why muted">{why}</p>
              </li>
            ))}
          </ul>
        </section>
      )}
      {found.length === 0 && (
        <p className="muted">
          未找到结果。此处仅列出已填写且您可查看的字段，以及本岗位的意见。如需更改办理结果，请在办件页「撤回」或「退回」。
        </p>
      )}
    </div>
  );
}

function Value({ of }: { of: Choice }) {
  return (
    <>
      <span className="correct-name">{of.title}</span>
      <span className={of.text ? "correct-value" : "correct-value muted"}>{of.text || "未填"}</span>
    </>
  );
}

/** A field of another post, which can be asked to correct it. */
function ClosedChoice({ detail, choice }: { detail: CaseDetail; choice: Choice }) {
  const [asking, setAsking] = useState(false);
  const { owner } = choice;
  const copy = detail.actions.find((a) => a.action === "copy" && a.allowed);
  return (
    <>
      <div className="correct-line">
        <Value of={choice} />
        {owner && copy && !asking && (
          <Button size="small" aria-label={`请对方更正${choice.title}`} onClick={() => setAsking(true)}>
            请对方更正
          </Button>
        )}
      </div>
      {owner && <p className="correct-why muted">由{postTitle(owner)}更正</p>}
      {asking && owner && copy && (
        <Request
          number={detail.case.number}
          copy={copy}
          owner={owner}
          title={choice.title}
          onDone={() => setAsking(false)}
        />
      )}
    </>
  );
}

interface RequestProps {
  number: string;
  copy: ActionOffer;
  owner: NonNullable<Choice["owner"]>;
  title: string;
  onDone: () => void;
}

/** Asks the post that has entered a field to correct it, by sending it a copy of the case. */
function Request({ number, copy, owner, title, onDone }: RequestProps) {
  const { message } = App.useApp();
  const act = useAct(number);
  const [text, setText] = useState("");
  const send = () => {
    const target = owner.role ? { unit: owner.unit, role: owner.role } : { unit: owner.unit, user: owner.user };
    const onSuccess = () => {
      message.success(`已请${postTitle(owner)}更正`);
      onDone();
    };
    act.mutate({ offer: copy, input: { target, opinion: `请更正「${title}」。${text.trim()}` } }, { onSuccess });
  };
  return (
    <div className="stack correct-request">
      <Input.TextArea
        autoFocus
        aria-label={`${title}的错误说明`}
        placeholder="请说明错误之处及正确内容。有权查看本办件的人员均可见，请勿涉及个人情况"
        autoSize={{ minRows: 2, maxRows: 6 }}
        maxLength={1000}
        value={text}
        onChange={(e) => setText(e.target.value)}
      />
      {act.error && (
        <p className="field-errors" role="alert">
          {errorMessage(act.error)}
        </p>
      )}
      <p className="row">
        <Button loading={act.isPending} onClick={send}>
          发送至{postTitle(owner)}
        </Button>
        <Button type="text" onClick={onDone}>
          取消发送
        </Button>
      </p>
    </div>
  );
}
