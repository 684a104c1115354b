import { Fragment, type ReactNode } from "react";
import { Problem } from "../Screen";
import type { Community, Field } from "./api";
import { Communities } from "./Communities";
import { Option } from "./Option";
import { lengthOf, unitOf } from "./values";

interface Props {
  field: Field;
  value: string | boolean | undefined;
  problem?: string;
  /** What a field of a unit offers. */
  communities?: Community[];
  /** It stands right below the option that is chosen, or the box that is ticked. */
  chosenNote?: ReactNode;
  onChange: (value: string | boolean) => void;
}

/** Brings a field into sight from its title on, where its problem stands, and gives it the focus. */
export function showField(name: string): void {
  const box = document.getElementById(`box-${name}`);
  box?.querySelector<HTMLElement>("input, textarea, button")?.focus({ preventScroll: true });
  box?.scrollIntoView();
}

function titleOf({ title, optional, type }: Field): string {
  return optional && type !== "yes" ? `${title}（选填）` : title;
}

function describers({ name, help }: Field, problem?: string): string | undefined {
  return [problem && `problem-${name}`, help && `help-${name}`].filter(Boolean).join(" ") || undefined;
}

function Notes({ field: { name, help }, problem }: { field: Field; problem?: string }) {
  return (
    <>
      {help && (
        <p id={`help-${name}`} className="r-quiet">
          {help}
        </p>
      )}
      {problem && <Problem id={`problem-${name}`}>{problem}</Problem>}
    </>
  );
}

/** A field that has several controls under one title. */
export function Group({ field, problem, children }: { field: Field; problem?: string; children: ReactNode }) {
  const { name } = field;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be a grid in Chromium 78
    <div
      id={`box-${name}`}
      className="r-field"
      role="group"
      aria-labelledby={`title-${name}`}
      aria-describedby={describers(field, problem)}
    >
      <p id={`title-${name}`} className="r-question">
        {titleOf(field)}
      </p>
      <Notes field={field} problem={problem} />
      {children}
    </div>
  );
}

/**
 * The input for a field with a single value. Its help and error are above it, where neither the keyboard nor a long
 * list of choices hides them.
 */
export function FieldBox({ field, value, problem, communities = [], chosenNote, onChange }: Props) {
  const { name, type, most } = field;
  const text = typeof value === "string" ? value : "";
  const describedBy = describers(field, problem);
  const described = { "aria-describedby": describedBy, "aria-invalid": problem ? true : undefined };
  const title = titleOf(field);
  const notes = <Notes field={field} problem={problem} />;

  if (type === "date") {
    // A date is typed into three boxes, because the phone's calendar opens on today, which is far from a birth date.
    const parts = ["年", "月", "日"].map((word, i) => ({ word, text: text.split("-")[i] ?? "" }));
    const put = (word: string, typed: string) =>
      onChange(parts.map((p) => (p.word === word ? typed.replace(/[-－]/g, "") : p.text)).join("-"));
    return (
      <Group field={field} problem={problem}>
        <div className="r-date">
          {parts.map((p) => (
            <label key={p.word} className="r-measure">
              <input
                className="r-input r-words"
                inputMode="numeric"
                autoComplete="off"
                value={p.text}
                {...described}
                onChange={(e) => put(p.word, e.target.value)}
              />
              <span>{p.word}</span>
            </label>
          ))}
        </div>
      </Group>
    );
  }
  if (type === "yes") {
    return (
      <div id={`box-${name}`} className="r-field r-tick">
        <Option type="checkbox" name={name} checked={value === true} describedBy={describedBy} onChange={onChange}>
          {title}
        </Option>
        {notes}
        {chosenNote}
      </div>
    );
  }
  if (type === "choice" || type === "unit") {
    return (
      <div id={`box-${name}`} className="r-field" role="radiogroup" aria-labelledby={`title-${name}`} {...described}>
        <p id={`title-${name}`} className="r-question">
          {title}
        </p>
        {notes}
        {type === "unit" && (
          <Communities
            name={name}
            all={communities}
            chosen={text}
            level={field.level === "street" ? "街道" : "社区"}
            onChange={onChange}
          />
        )}
        {field.choices?.map((c) => (
          <Fragment key={c.title}>
            <Option name={name} checked={text === c.title} onChange={() => onChange(c.title)}>
              {c.title}
            </Option>
            {text === c.title && chosenNote}
          </Fragment>
        ))}
        {field.optional && (
          <Option name={name} checked={text === ""} onChange={() => onChange("")}>
            取消选择
          </Option>
        )}
      </div>
    );
  }
  const box = { id: `field-${name}`, className: "r-input r-words", value: text, ...described };
  // No maxLength: it cuts off in silence what is dictated or pasted.
  const numeric = type === "number" || type === "money";
  const left = most && !numeric ? most - lengthOf(text) : undefined;
  const unit = unitOf(field);
  return (
    <div id={`box-${name}`} className="r-field">
      <label className="r-question" htmlFor={box.id}>
        {title}
        {unit && <span className="r-hidden">（{unit}）</span>}
      </label>
      {notes}
      {type === "long" ? (
        <textarea {...box} rows={4} onChange={(e) => onChange(e.target.value)} />
      ) : (
        <div className="r-measure">
          <input
            {...box}
            type={type === "phone" ? "tel" : "text"}
            inputMode={numeric || type === "account" ? "decimal" : undefined}
            autoComplete={type === "phone" ? "tel" : "off"}
            onChange={(e) => onChange(e.target.value)}
          />
          {unit && <span aria-hidden>{unit}</span>}
        </div>
      )}
      {most && left !== undefined && left < most / 5 && (
        <p className="r-quiet">{left < 0 ? `已超出 ${-left} 字，请删减。` : `还可输入 ${left} 字。`}</p>
      )}
    </div>
  );
}
