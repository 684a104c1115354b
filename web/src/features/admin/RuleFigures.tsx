import { Alert, Button, Checkbox, Modal, Select } from "antd";
import { useState } from "react";
import { ChoiceField } from "../../components/ChoiceField";
import { Field } from "../../components/Field";
import { InputField } from "../../components/InputField";
import { MoneyInput } from "../../components/MoneyInput";
import { NumberInput } from "../../components/NumberInput";
import {
  type RuleChoices,
  type RuleFigure,
  type RulePack,
  type RulePreview,
  type RuleSetting,
  withDocument,
  withSetting,
} from "./ruleDraft";

const layers = {
  district: { name: "本区", tone: "tag-accent" },
  province: { name: "本省", tone: "tag-accent" },
  national: { name: "国家", tone: "tag-grey" },
  default: { name: "系统默认", tone: "tag-yellow" },
};

const units: Record<string, string> = {
  hour: "小时",
  day: "日",
  workday: "个工作日",
  month: "个月",
  year: "年",
  percent: "%",
  yuan: "元",
};

interface Props {
  packs: RulePack[];
  choices: RuleChoices;
  /** The choices in force. */
  saved: RuleChoices;
  problems: RulePreview["problems"];
  locked: boolean;
  onEdit: (choices: RuleChoices) => void;
}

/**
 * Lists legal periods and limits (figures) with their sources, and lets the district change them. It shows one rule
 * pack, which is a group of related figures, or the matches of a search in all packs.
 */
export function RuleFigures({ packs, choices, saved, problems, locked, onEdit }: Props) {
  const [chosen, setChosen] = useState(packs[0]?.id);
  const [search, setSearch] = useState("");
  const [ownOnly, setOwnOnly] = useState(false);
  const [editing, setEditing] = useState<{ pack: string; figure: RuleFigure }>();
  const settingOf = (of: RuleChoices, pack: string, key: string) =>
    of.settings.find((s) => s.pack === pack && s.key === key);
  const words = search.split(/\s+/).filter(Boolean);
  const shown = packs
    .filter((p) => words.length > 0 || ownOnly || p.id === chosen)
    .map((p) => ({
      ...p,
      figures: p.figures.filter(
        (f) =>
          (!ownOnly || settingOf(choices, p.id, f.key)) &&
          words.every((w) => (p.name + f.title + f.in_force.article + f.in_force.says).includes(w)),
      ),
    }))
    .filter((p) => p.figures.length > 0);
  return (
    <>
      <div className="rule-place">
        <ChoiceField
          label="规则类别"
          value={chosen}
          options={packs.map((p) => ({ value: p.id, label: p.name }))}
          onChange={(pack) => {
            setChosen(pack);
            setSearch("");
            setOwnOnly(false);
          }}
        />
        <InputField label="搜索全部规则" allowClear placeholder="如：限额" value={search} onChange={setSearch} />
        <Checkbox checked={ownOnly} onChange={(e) => setOwnOnly(e.target.checked)}>
          仅显示本区设定（{choices.settings.length} 项）
        </Checkbox>
      </div>
      {shown.length === 0 && <p className="muted">暂无符合条件的规则。</p>}
      {shown.map((p) => (
        <section key={p.id} aria-label={p.name}>
          <h3>{p.name}</h3>
          <ul>
            {p.figures.map((f) => (
              <FigureRow
                key={f.key}
                figure={f}
                own={settingOf(choices, p.id, f.key)}
                saved={settingOf(saved, p.id, f.key)}
                problem={problems.find((x) => x.pack === p.id && x.key === f.key)?.message}
                locked={locked}
                onOpen={() => setEditing({ pack: p.id, figure: f })}
                onReset={() => onEdit(withSetting(choices, p.id, f.key))}
              />
            ))}
          </ul>
        </section>
      ))}
      {editing && (
        <FigureDialog
          {...editing}
          own={settingOf(choices, editing.pack, editing.figure.key)}
          last={choices.settings.filter((s) => s.pack === editing.pack && s.document).pop()}
          onClose={() => setEditing(undefined)}
          onSave={(s) => {
            onEdit(withDocument(withSetting(choices, s.pack, s.key, s), s.document, s.number));
            setEditing(undefined);
          }}
        />
      )}
    </>
  );
}

interface RowProps {
  figure: RuleFigure;
  own: RuleSetting | undefined;
  saved: RuleSetting | undefined;
  problem: string | undefined;
  locked: boolean;
  onOpen: () => void;
  onReset: () => void;
}

function FigureRow({ figure, own, saved, problem, locked, onOpen, onReset }: RowProps) {
  const now = figure.in_force;
  const unsaved = own?.value !== saved?.value || own?.document !== saved?.document || own?.number !== saved?.number;
  return (
    <li className="rule-figure">
      <div>
        {figure.title}：<strong>{now.text}</strong> {unsaved && <span className="tag tag-yellow">未提交</span>}
        <p className="muted">
          <span className={`tag ${layers[now.layer].tone}`}>{layers[now.layer].name}</span>{" "}
          {now.layer === "district"
            ? `${now.article}；未设定时为 ${figure.inherited.text}`
            : `${now.layer === "default" ? "" : `${now.article}：`}${now.says}`}
          {now.excerpt && "（依据摘录整理，未与全文核对）"}
        </p>
        {problem && <Alert type="warning" showIcon title={problem} />}
      </div>
      <div className="row">
        {own && (
          <Button size="small" disabled={locked} aria-label={`取消设定：${figure.title}`} onClick={onReset}>
            取消设定
          </Button>
        )}
        {figure.editable ? (
          <Button size="small" disabled={locked} aria-label={`修改：${figure.title}`} onClick={onOpen}>
            修改
          </Button>
        ) : (
          <span className="muted nowrap">{figure.fixed ? "法定" : "仅供查阅"}</span>
        )}
      </div>
    </li>
  );
}

interface DialogProps {
  pack: string;
  figure: RuleFigure;
  own: RuleSetting | undefined;
  /** Another setting of the pack, whose document is offered. */
  last: RuleSetting | undefined;
  onSave: (setting: RuleSetting) => void;
  onClose: () => void;
}

function FigureDialog({ pack, figure, own, last, onSave, onClose }: DialogProps) {
  const [value, setValue] = useState<number | null>(own?.value ?? figure.in_force.value);
  const [document, setDocument] = useState(own?.document || last?.document || "");
  const [number, setNumber] = useState(own?.number || last?.number || "");
  const [tried, setTried] = useState(false);
  const options = figure.unit === "flag" ? ["否", "是"] : figure.choices;
  const unit = units[figure.unit] ?? "";
  const range = `${figure.least} 至 ${figure.most} ${unit}`.trim();
  const whole = value !== null && Number.isSafeInteger(value);
  const missing = [
    whole ? "" : "请填写整数",
    document.trim() ? "" : "请填写文件名称",
    number.trim() ? "" : "请填写文号",
  ].filter(Boolean);
  const save = () => {
    setTried(true);
    if (value !== null && missing.length === 0) {
      onSave({ pack, key: figure.key, value, document: document.trim(), number: number.trim() });
    }
  };
  return (
    <Modal open title={figure.title} okText="暂存修改" onOk={save} onCancel={onClose}>
      <div className="stack">
        <p className="muted">
          未设定时为 {figure.inherited.text}（{figure.inherited.article}：{figure.inherited.says}）。
        </p>
        <Field label={options ? "本区规定" : `本区设定值（${range}）`}>
          {(id) =>
            options ? (
              <Select
                id={id}
                value={value}
                onChange={setValue}
                options={options.map((label, i) => ({ value: i, label }))}
              />
            ) : figure.unit === "yuan" ? (
              <MoneyInput
                id={id}
                value={value === null ? undefined : Math.round(value * 100)}
                onChange={(fen) => setValue(fen === undefined ? null : fen / 100)}
              />
            ) : (
              <NumberInput id={id} className="rule-value" unit={unit} value={value} onChange={setValue} />
            )
          }
        </Field>
        <InputField label="文件名称（可注明条款）" maxLength={100} value={document} onChange={setDocument} />
        <InputField
          label="文号"
          maxLength={40}
          placeholder="如：某政办〔2026〕3号"
          value={number}
          onChange={setNumber}
          onPressEnter={save}
        />
        {tried && missing.length > 0 && <Alert type="warning" showIcon title={missing.join("；")} />}
      </div>
    </Modal>
  );
}
