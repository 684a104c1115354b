import { Button, Checkbox, Input, Radio, Select } from "antd";
import { Field } from "../../../components/Field";
import { plainDay } from "../../../lib/dates";
import type { Item } from "./api";
import { answerNames, reportNames } from "./application";
import { type Draft, isUnsent, liveEntry, meetingOf, resultOf, scopeOf, type Typed, withAnswer } from "./draft";
import { CaseLink, Facts } from "./ItemParts";
import { ScopeFields } from "./ScopeFields";

const noResult = "none";

const answers = [
  ...Object.entries(answerNames).map(([value, label]) => ({ value, label })),
  { value: noResult, label: "暂无结果" },
];

const reports = Object.entries(reportNames).map(([value, label]) => ({ value, label }));

interface Props {
  item: Item;
  draft: Draft;
  /** Why its result was not sent, or was refused. */
  problem?: string;
  onLeaveOut: (isLeftOut: boolean) => void;
  onType: (typed: Typed) => void;
}

/** An application that is ready for the meeting, with the office's fields for its result. */
export function AgendaRow({ item, draft, problem, onLeaveOut, onType }: Props) {
  const entry = liveEntry(item);
  const isOnAgenda = !draft.leftOut.includes(item.number);
  const takesResult = item.enters && !item.why_not && (isOnAgenda || entry);
  const typed = resultOf(item, draft);

  return (
    <li className="meeting-item" aria-label={item.title}>
      <div className="row">
        <Checkbox checked={isOnAgenda} onChange={(e) => onLeaveOut(!e.target.checked)}>
          上会
        </Checkbox>
        <CaseLink item={item} />
        <span className="tag tag-grey">{describeState(item)}</span>
      </div>
      <Facts item={item} />
      {item.why_not && <p className="meeting-warning">{item.why_not}</p>}
      {entry?.state === "returned" && (
        <p className="meeting-problem">
          {entry.signer}退回：{entry.reason}{" "}
          {takesResult && !isUnsent(item, draft) && (
            <Button size="small" onClick={() => onType(typed)}>
              按原内容再次提交
            </Button>
          )}
        </p>
      )}
      {takesResult && <ResultFields item={item} typed={typed} onType={onType} />}
      {entry && isUnsent(item, draft) && (
        <p className="muted">
          {typed.answer ? `尚未提交，会议日期为${plainDay(meetingOf(item, draft).day)}。` : "提交后撤回已登记的结果。"}
        </p>
      )}
      {(problem || entry?.problem) && <p className="meeting-problem">{problem || entry?.problem}</p>}
    </li>
  );
}

function describeState(item: Item): string {
  const entry = liveEntry(item);
  if (entry) {
    return entry.state === "returned" ? "已退回" : `已登记，待确认（${plainDay(entry.day)}会议）`;
  }
  const step = item.step === "review" ? "会审中" : "待审定";
  return item.last_day ? `${step}，${plainDay(item.last_day)}到期` : step;
}

function ResultFields({ item, typed, onType }: Pick<Props, "item" | "onType"> & { typed: Typed }) {
  const scope = scopeOf(item, typed);
  const set = (values: Typed["set"]) => onType({ ...typed, set: { ...typed.set, ...values } });
  const admits = typed.answer === "agree" || typed.answer === "agree_if";

  return (
    <>
      <div className="row">
        <Radio.Group
          aria-label="审定结果"
          name={item.number}
          options={answers}
          value={typed.answer ?? noResult}
          onChange={({ target: { value } }) => onType(withAnswer(typed, value === noResult ? undefined : value))}
        />
        {admits && (
          <Select
            aria-label="社区报送进展"
            prefix="进展："
            popupMatchSelectWidth={false}
            options={reports.filter(({ value }) => value !== "final" || scope.term !== "long_term")}
            value={scope.reports}
            onChange={(chosen) => set({ reports: chosen })}
          />
        )}
      </div>
      {typed.answer && typed.answer !== "agree" && (
        <Field label={typed.answer === "agree_if" ? "准入条件" : "理由"} needed>
          {(id) => (
            <Input.TextArea
              id={id}
              autoSize={{ minRows: 1 }}
              value={typed.opinion}
              onChange={(e) => onType({ ...typed, opinion: e.target.value })}
            />
          )}
        </Field>
      )}
      {typed.answer === "deferred" && (
        <p className="muted">
          提交后即生效，无需召集人确认：审批时限暂停计时，申请单位收到通知，本件留待下次会议。会议纪要不随暂缓保存。
          {item.lapses_on && "紧急事项补办时限照常计算。"}
        </p>
      )}
      {typed.answer === "agree_if" && <ScopeFields scope={scope} onChange={set} />}
    </>
  );
}
