import { Button, Checkbox, Input, Select } from "antd";
import { type ClipboardEvent, useState } from "react";
import { splitAllWords } from "../../../lib/wordList";
import type { Member } from "./api";
import { MemberActions } from "./MemberActions";
import { type Judge, type Report, takesPart } from "./report";
import { sameName } from "./sheets";

interface Props {
  number: string;
  report: Report;
  members: Member[];
  bidders: string[];
  /** Whether this is a call for grant projects, which draws no experts from a pool. */
  call: boolean;
  onChange: (values: Report) => void;
}

const maxName = 30;

function stateOf(m: Member): string {
  const link = { none: "", sent: "链接已发出，尚未声明", used: "已声明无利害关系", expired: "链接已过期" }[m.link];
  return [link, m.sheets.length > 0 && `已评 ${m.sheets.length} 家`, m.asked && "待该评审人员复核"]
    .filter(Boolean)
    .join("，");
}

/**
 * Edits the members of the committee that evaluates bids. Each name is typed only here, and the score sheets use it.
 */
export function Judges({ number, report, members, bidders, call, onChange }: Props) {
  const { judges = [], sheets = [] } = report;
  const [typed, setTyped] = useState("");
  const [refusal, setRefusal] = useState("");
  const whyNot = (name: string, among: Judge[]) => {
    if (name.length > maxName) {
      return `姓名最多 ${maxName} 个字；多个姓名请用顿号分隔。`;
    }
    if (members.some((m) => m.replaced && sameName(m.name, name))) {
      return `${name}已被更换。如更换有误，请点击「撤销更换」。`;
    }
    return among.some((j) => sameName(j.name, name))
      ? `${name}已在名单中。如有同名人员，请在姓名后用括号注明单位。`
      : "";
  };
  const add = (names: string[]) => {
    const all = [...judges];
    for (const name of names) {
      if (whyNot(name, all)) {
        setRefusal(whyNot(name, all));
        return;
      }
      all.push({ name });
    }
    setRefusal("");
    setTyped("");
    onChange({ judges: all });
  };
  const addTyped = () => add(splitAllWords(typed));
  // A box of one line would join the rows of a pasted table.
  const pasteNames = (e: ClipboardEvent<HTMLInputElement>) => {
    const pasted = e.clipboardData.getData("text/plain");
    if (pasted.includes("\n")) {
      e.preventDefault();
      const box = e.currentTarget;
      box.setRangeText(splitAllWords(pasted).join("、"), box.selectionStart ?? 0, box.selectionEnd ?? 0, "end");
      setTyped(box.value);
    }
  };
  const set = (judge: Judge, values: Partial<Judge>) => judges.map((j) => (j === judge ? { ...j, ...values } : j));
  const rename = (judge: Judge, input: HTMLInputElement) => {
    const name = input.value.trim();
    const why = whyNot(
      name,
      judges.filter((j) => j !== judge),
    );
    setRefusal(why);
    if (why || !name) {
      input.value = judge.name;
    } else if (name !== judge.name) {
      onChange({
        judges: set(judge, { name }),
        sheets: sheets.map((s) => (s.expert === judge.name ? { ...s, expert: name } : s)),
      });
    }
  };
  return (
    <>
      <div className="row">
        <Input
          className="eval-text"
          aria-label="评审人员姓名"
          placeholder="姓名，多人用顿号分隔"
          value={typed}
          data-pending={typed.trim() ? "已输入的姓名尚未添加，请点击「添加」或将其删除。" : undefined}
          onChange={(e) => setTyped(e.target.value)}
          onPaste={pasteNames}
          onPressEnter={(e) => e.nativeEvent.isComposing || addTyped()}
        />
        <Button onClick={addTyped}>添加</Button>
      </div>
      {refusal && <p className="eval-wrong">{refusal}</p>}
      <ul>
        {judges.map((j) => {
          const member = members.find((m) => sameName(m.name, j.name));
          const linked = Boolean(member && takesPart(member));
          const remove = () =>
            onChange({ judges: judges.filter((o) => o !== j), sheets: sheets.filter((s) => s.expert !== j.name) });
          return (
            <li key={j.name} className="row eval-item">
              <input
                className="eval-name"
                aria-label={`姓名：${j.name}`}
                defaultValue={j.name}
                readOnly={linked}
                onBlur={(e) => rename(j, e.target)}
              />
              {!call && (
                <>
                  <Checkbox
                    checked={j.expert}
                    onChange={(e) => onChange({ judges: set(j, { expert: e.target.checked }) })}
                  >
                    抽取的专家
                  </Checkbox>
                  <Checkbox
                    checked={j.advised}
                    onChange={(e) => onChange({ judges: set(j, { advised: e.target.checked }) })}
                  >
                    曾参与需求编制
                  </Checkbox>
                </>
              )}
              <Select
                className="eval-ties"
                mode="tags"
                size="small"
                aria-label={`${j.name}的利害关系方`}
                placeholder="利害关系方"
                options={bidders.map((value) => ({ value }))}
                value={j.ties}
                onChange={(ties: string[]) => onChange({ judges: set(j, { ties }) })}
              />
              {member && stateOf(member) && <span className="muted">{stateOf(member)}</span>}
              <MemberActions
                number={number}
                name={j.name}
                member={member}
                form={report}
                onRemove={linked ? undefined : remove}
              />
            </li>
          );
        })}
        {members
          .filter((m) => m.replaced)
          .map((m) => (
            <li key={`replaced:${m.name}`} className="row eval-item">
              <span className="muted pre">
                {m.name}已更换，其评分不计入结果：{m.replaced}
              </span>
              <MemberActions number={number} name={m.name} member={m} form={report} />
            </li>
          ))}
      </ul>
    </>
  );
}
