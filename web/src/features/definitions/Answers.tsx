import { Button } from "antd";
import { useState } from "react";
import { levels } from "../../lib/names";
import { Conditions } from "./Conditions";
import { useEditor } from "./context";
import { CheckField, FormRow, MultiSelectField, NumberField, Part, SelectField, TextField, Tool } from "./controls";
import { refusal, uniqueName, withRefusal } from "./create";
import { assigneeOf, lineOptions, namedOptions, optionsOf } from "./labels";
import { addAnswer, isCosigned, meanings, withMeaning } from "./meaning";
import { moved, type Placed, reachOf, replaced, without } from "./order";
import { Acts } from "./Periods";
import { ReportingAnswer } from "./Reporting";
import { withTarget } from "./references";
import type { Answer, Editing, Meaning, Naming, Option, Stage } from "./types";
import { postOptions } from "./WhoInput";

const maxAnswers = 10;

/** Whether an answer of another stage makes a detour to this stage, which can then return there. */
const isAside = (at: Placed) => at.list.some((l) => l.ask?.answers.some((a) => a.aside && a.then === at.name));

/** Returns short labels for the options that are set on an answer. */
function marksOf(a: Answer): string[] {
  const marks: [unknown, string][] = [
    [a.overrules, "推翻此前的否决意见"],
    [a.opinion, "须填写意见"],
    [a.attachment, "须上传附件"],
    [a.danger, "红色按钮"],
    [a.skips_form, "无需填表"],
    [a.pays, "已付款"],
    [a.when?.length, "有条件"],
    [a.names, a.names?.people ? "指定人员" : "派单"],
    [a.clocks?.length, "调整时限"],
    [a.aside, "继续计时"],
    [a.told, "告知居民"],
    [a.resident, "居民可答复"],
    [a.revises?.length, "更正"],
    [a.joins, "并案"],
  ];
  return marks.flatMap(([has, words]) => (has ? words : []));
}

/** Edits the answers that a stage offers as buttons, each with the step to which it leads. */
export function Answers({ value: s, onChange, at }: Editing<Stage> & { at: Placed }) {
  const { d, edit, proof, readOnly } = useEditor();
  const guessed = proof?.words.find((w) => w.line === at.name)?.means;
  const [opened, setOpened] = useState<number>();
  const put = (answers: Answer[]) => onChange({ ...s, answers });
  const rearrange = (answers: Answer[], open?: number) => {
    put(answers);
    setOpened(open);
  };
  const targets = (a: Answer): Option[] => [
    { value: "", label: "下一步" },
    ...(isAside(at) || a.then === "back" ? [{ value: "back", label: "返回原环节" }] : []),
    ...lineOptions(d, reachOf(d, at)),
  ];
  return (
    <FormRow lead="答复">
      {s.answers.map((a, i) => {
        const change = (next: Answer) => put(replaced(s.answers, i, next));
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: its code changes when it becomes the refusal
          <fieldset key={i} className="def-case def-answer" aria-label={`第 ${i + 1} 个答复`}>
            <div className="def-blanks">
              <TextField
                label="按钮文字"
                value={a.label}
                maxLength={30}
                onChange={(label) => change({ ...a, label })}
              />
              <span className="def-then">
                答复类型
                <SelectField
                  label="答复类型"
                  value={a.means ?? guessed?.[i]}
                  options={optionsOf(meanings)}
                  onChange={(means) => edit((old) => withMeaning(old, at.name, a.answer, means))}
                />
              </span>
              <span className="def-then">
                后续流转
                <SelectField
                  label="后续流转"
                  value={a.then}
                  options={targets(a)}
                  onChange={(to) => change(withTarget(a, to))}
                />
              </span>
              <span className="def-tools">
                <Button
                  type="link"
                  className="def-add"
                  disabled={false}
                  aria-expanded={opened === i}
                  onClick={() => setOpened(opened === i ? undefined : i)}
                >
                  {opened === i ? "收起" : "设置"}
                </Button>
                <Tool does="remove" label="删除该答复" onClick={() => rearrange(without(s.answers, i))} />
              </span>
            </div>
            {opened === i ? (
              <div className="def-form">
                <Settings at={at} stage={s} value={a} onChange={change} />
                <FormRow lead="次序">
                  <Tool
                    does="up"
                    label="答复上移"
                    onClick={i > 0 ? () => rearrange(moved(s.answers, i, i - 1), i - 1) : undefined}
                  />
                  <Tool
                    does="down"
                    label="答复下移"
                    onClick={i < s.answers.length - 1 ? () => rearrange(moved(s.answers, i, i + 1), i + 1) : undefined}
                  />
                  <span className="muted">请将通常使用的答复排在首位。</span>
                </FormRow>
              </div>
            ) : (
              marksOf(a).length > 0 && <p className="def-hint">{marksOf(a).join(" · ")}</p>
            )}
          </fieldset>
        );
      })}
      {s.answers.length < maxAnswers && !readOnly && (
        <SelectField<Meaning>
          key={s.answers.length}
          label="添加答复"
          placeholder="添加答复…"
          value={undefined}
          options={optionsOf(meanings)}
          onChange={(means) => edit((old) => addAnswer(old, at.name, means))}
        />
      )}
    </FormRow>
  );
}

function Settings({ value: a, onChange, at, stage }: Editing<Answer> & { at: Placed; stage: Stage }) {
  const { d, edit } = useEditor();
  const put = (some: Partial<Answer>) => onChange({ ...a, ...some });
  const own = isAside(at) || Boolean(a.aside);
  const toStage = at.list.some((l) => l.ask && l.name === a.then && l.name !== at.name);
  return (
    <>
      <FormRow lead="要求">
        <CheckField label="须填写意见" value={a.opinion} onChange={(opinion) => put({ opinion })} />
        <CheckField label="须上传附件" value={a.attachment} onChange={(attachment) => put({ attachment })} />
        <CheckField
          label="红色按钮"
          value={a.danger}
          onChange={(danger) => put({ danger, opinion: danger || a.opinion })}
        />
        <CheckField label="已付款，办件不可撤回" value={a.pays} onChange={(pays) => put({ pays })} />
        {(a.skips_form || stage.corrects || d.form.some((f) => f.at === at.name)) && (
          <CheckField label="无需填表" value={a.skips_form} onChange={(skips_form) => put({ skips_form })} />
        )}
      </FormRow>
      {isCosigned(stage) && (
        <FormRow lead="会签">
          <CheckField
            label={stage.sign === "quorum" ? "该答复计为不同意票" : "任一方作出该答复即为不同意"}
            value={a.answer === refusal}
            onChange={(is) => edit((old) => withRefusal(old, at.name, is ? a.answer : undefined))}
          />
        </FormRow>
      )}
      {a.means !== "refusal" && (
        <FormRow
          lead="复核"
          hint={a.overrules && "适用于复查、裁定等。作出该答复后，即使其他环节不同意，办件仍可获批。"}
        >
          <CheckField label="推翻此前的否决意见" value={a.overrules} onChange={(overrules) => put({ overrules })} />
        </FormRow>
      )}
      <FormRow lead="记录用语">
        <TextField
          label="办理记录用语"
          value={a.said}
          maxLength={20}
          placeholder={a.label}
          onChange={(said) => put({ said })}
        />
      </FormRow>
      <FormRow lead="适用条件">
        <Conditions always="始终可选" value={a.when} onChange={(when) => put({ when })} />
      </FormRow>
      <NamingInput value={a.names} onChange={(names) => put({ names })} />
      {(toStage || a.aside) && (
        <FormRow lead="办理后返回" hint="适用于申请延期等，目标环节的答复可选择「返回原环节」。">
          <CheckField label="目标环节办理后返回，本环节继续计时" value={a.aside} onChange={(aside) => put({ aside })} />
        </FormRow>
      )}
      {(own || Boolean(d.clocks?.length || a.clocks?.length)) && (
        <FormRow lead="时限">
          <Acts own={own} value={a.clocks ?? []} onChange={(clocks) => put({ clocks })} />
        </FormRow>
      )}
      <ReportingAnswer stage={at.name} value={a} onChange={onChange} />
      {(d.public || a.told || a.resident) && (
        <FormRow lead="居民">
          <CheckField label="意见告知居民" value={a.told} onChange={(told) => put({ told })} />
          <Part>
            <span>居民答复按钮</span>
            <TextField
              label="居民答复按钮"
              placeholder="留空则不显示"
              value={a.resident}
              maxLength={20}
              onChange={(resident) => put({ resident })}
            />
          </Part>
        </FormRow>
      )}
    </>
  );
}

type Level = NonNullable<Naming["levels"]>[number];

function NamingInput({ value, onChange }: Editing<Naming | undefined>) {
  const { d, posts } = useEditor();
  const named = namedOptions(d, Boolean(value?.people));
  const [unit] = namedOptions(d, false);
  return (
    <FormRow lead="派单" hint={value && `后续环节可由「${assigneeOf(value)}」办理。`}>
      <CheckField
        label="答复时指定承办单位"
        value={Boolean(value && !value.people)}
        onChange={(is) =>
          onChange(is ? { as: unit?.value ?? uniqueName(d, "n"), role: "department.clerk" } : undefined)
        }
      />
      <CheckField
        label="答复时指定一名或多名人员"
        value={Boolean(value?.people)}
        onChange={(is) =>
          onChange(is ? { as: uniqueName(d, "n"), role: value?.role ?? d.starts[0] ?? "", people: 1 } : undefined)
        }
      />
      {value?.people !== undefined && (
        <Part>
          <span>至少</span>
          <NumberField
            label="最少人数"
            value={value.least ?? 1}
            onChange={(n) => onChange({ ...value, least: n && n > 1 ? n : undefined })}
          />
          <span>位，最多</span>
          <NumberField label="最多人数" value={value.people} onChange={(n) => onChange({ ...value, people: n || 1 })} />
          <span>位，称为</span>
          <TextField
            label="所选人员的称谓"
            placeholder="如：培养联系人"
            value={value.title}
            maxLength={20}
            onChange={(title) => onChange({ ...value, title })}
          />
        </Part>
      )}
      {value && (
        <>
          <SelectField
            label={value.people ? "候选岗位" : "承办岗位"}
            value={value.role}
            options={postOptions(posts)}
            onChange={(role) => onChange({ ...value, role })}
          />
          <MultiSelectField
            label="承办单位层级"
            placeholder="不限层级"
            value={value.levels}
            options={optionsOf(levels as Record<Level, string>)}
            onChange={(chosen) => onChange({ ...value, levels: chosen })}
          />
          <SelectField
            label="后续环节中的称谓"
            value={value.as}
            options={[...named, { value: "+", label: value.people ? "另行选定的人员" : "另一承办单位" }]}
            onChange={(as) => onChange({ ...value, as: as === "+" ? uniqueName(d, "n") : as })}
          />
        </>
      )}
    </FormRow>
  );
}
