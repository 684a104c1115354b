import { Alert, App, Button, Popconfirm } from "antd";
import { useId, useRef, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { MessageTemplate, TemplateField, TemplateWords } from "../../api/types";
import { PlainForm } from "../../components/PlainForm";
import { useLeaveGuard } from "../../components/useLeaveGuard";
import { moment } from "../../lib/dates";
import { useDebounced } from "../../lib/useDebounced";
import { usePreview, useSaveTemplate } from "./api";
import { ChipText } from "./ChipText";
import { placeholderOf, toChips, toSource } from "./chips";
import { Preview } from "./Preview";
import { changedWords, emptyParts, fieldsFor, inserted, type Part, partNames, refusedParts } from "./templates";

interface Props {
  template: MessageTemplate;
  fields: TemplateField[];
}

/** Edits one notification template, with the placeholders that it may use and a preview. */
export function TemplateEditor({ template, fields }: Props) {
  const both = (w: TemplateWords, turn: typeof toChips) => ({
    subject: turn(w.subject, fields),
    text: turn(w.text, fields),
  });
  const kept = both(template, toChips);
  const [words, setWords] = useState<TemplateWords>(kept);
  const [revision, setRevision] = useState(template.revision);
  const save = useSaveTemplate(template.kind);
  const { message } = App.useApp();
  const dirty = changedWords(kept, words);
  useLeaveGuard(dirty);
  const asked = useDebounced(words, 350);
  const empty = emptyParts(words);
  const preview = usePreview(template.kind, both(asked, toSource), Object.keys(emptyParts(asked)).length === 0);
  const refused = refusedParts(preview.error ?? save.error);
  const problems = { ...(asked === words ? refused : {}), ...empty };
  const show = (stored: MessageTemplate) => {
    setWords(both(stored, toChips));
    setRevision(stored.revision);
  };
  const send = async (next: TemplateWords, done: string) => {
    try {
      const saved = await save.mutateAsync({ ...next, revision });
      show(saved);
      message.success(done);
    } catch {
      // The alert below, or the field, says what happened; what was typed stays.
    }
  };
  return (
    <div className="template">
      <PlainForm
        className="template-form"
        noValidate
        onSubmit={() => {
          if (dirty && Object.keys(empty).length === 0) {
            void send(both(words, toSource), "模板已保存");
          }
        }}
      >
        <h2>{template.title}</h2>
        <Words words={words} onChange={setWords} problems={problems} fields={fieldsFor(template.kind, fields)} />
        {save.error && Object.keys(refusedParts(save.error)).length === 0 && (
          <Alert type="warning" showIcon title={errorMessage(save.error)} />
        )}
        <div className="row">
          <Button
            type="primary"
            htmlType="submit"
            loading={save.isPending}
            disabled={!dirty || Object.keys(problems).length > 0}
          >
            保存
          </Button>
          <Button disabled={!dirty} onClick={() => show(template)}>
            放弃修改
          </Button>
          {template.changed && (
            <Popconfirm
              title="确定恢复为系统默认内容？"
              description="当前内容将不再保留。"
              okText="恢复默认"
              onConfirm={() => send(template.default, "已恢复默认")}
            >
              <Button danger>恢复默认</Button>
            </Popconfirm>
          )}
        </div>
        <p className="muted">{whoChanged(template)}</p>
      </PlainForm>
      <Preview query={preview} stale={asked !== words || preview.isPlaceholderData} />
    </div>
  );
}

function whoChanged(t: MessageTemplate): string {
  if (!t.at) {
    return "当前为系统默认内容，未经修改。";
  }
  const who = `${t.by_name || t.by || "系统管理员"} 于 ${moment(t.at)}`;
  return t.changed ? `${who} 修改。` : `${who} 恢复默认，当前为系统默认内容。`;
}

interface WordsProps {
  words: TemplateWords;
  onChange: (words: TemplateWords) => void;
  problems: Partial<Record<Part, string>>;
  fields: TemplateField[];
}

/** The two parts, and the fields, which go to where the caret was last. */
function Words({ words, onChange, problems, fields }: WordsProps) {
  const id = useId();
  const last = useRef<{ part: Part; element?: HTMLTextAreaElement }>({ part: "text" });
  const put = (make: (chosen: string) => string) => {
    const { part, element } = last.current;
    const end = words[part].length;
    const [from, to] = [element?.selectionStart ?? end, element?.selectionEnd ?? end];
    const next = inserted(words[part], from, to, make(words[part].slice(from, to)));
    onChange({ ...words, [part]: next.text });
    if (element) {
      requestAnimationFrame(() => {
        element.focus();
        element.setSelectionRange(next.caret, next.caret);
      });
    }
  };
  const of = (part: Part) => ({
    id: `${id}-${part}`,
    value: words[part],
    maxLength: 4000,
    fields,
    "aria-invalid": problems[part] ? true : undefined,
    "aria-describedby": problems[part] ? `${id}-${part}-problem` : undefined,
    onFocus: (e: React.FocusEvent<HTMLTextAreaElement>) => {
      last.current = { part, element: e.currentTarget };
    },
    onChange: ({ target: { value } }: React.ChangeEvent<HTMLTextAreaElement>) =>
      onChange({ ...words, [part]: part === "subject" ? value.replace(/[\n\t]/g, "") : value }),
  });
  const problem = (part: Part) =>
    problems[part] && (
      <p id={`${id}-${part}-problem`} className="template-problem" role="alert">
        {problems[part]}
      </p>
    );
  return (
    <>
      <div className="field">
        <label htmlFor={`${id}-subject`}>{partNames.subject}</label>
        <ChipText {...of("subject")} rows={1} />
        {problem("subject")}
      </div>
      <div className="field">
        <label htmlFor={`${id}-text`}>{partNames.text}</label>
        <ChipText {...of("text")} rows={4} />
        {problem("text")}
      </div>
      <fieldset className="template-fields">
        <legend>可用字段（点击插入光标处）</legend>
        <ul>
          {fields.map((f) => (
            <li key={f.field}>
              <Button size="small" onClick={() => put(() => placeholderOf(f))} aria-label={`插入 ${f.means}`}>
                {f.means}
              </Button>
            </li>
          ))}
        </ul>
        <p className="muted">
          〖〗内的字段为空时，括号内的文字均不显示，如〖，【到期日】到期〗。
          <Button type="link" size="small" onClick={() => put((chosen) => `〖${chosen}〗`)}>
            为所选文字加括号
          </Button>
        </p>
      </fieldset>
    </>
  );
}
