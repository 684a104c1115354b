import { Fragment, type ReactNode } from "react";
import { Problem } from "../Screen";
import type { Community, Field } from "./api";
import { Communities } from "./Communities";
import { lengthOf } from "./form";
import { Option } from "./Option";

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

/** One field. Help and problem stand above it, where neither the keyboard nor a long list of choices hides them. */
export function FieldBox({ field, value, problem, communities = [], chosenNote, onChange }: Props) {
  const { name, type, help, most } = field;
  const text = typeof value === "string" ? value : "";
  const describedBy = [problem && `problem-${name}`, help && `help-${name}`].filter(Boolean).join(" ") || undefined;
  const described = { "aria-describedby": describedBy, "aria-invalid": problem ? true : undefined };
  // Its help may say so itself.
  const title =
    field.optional && type !== "yes" && !help?.startsWith("可以不") ? `${field.title}（可以不填）` : field.title;
  const notes = (
    <>
      {help && (
        <p id={`help-${name}`} className="r-quiet">
          {help}
        </p>
      )}
      {problem && <Problem id={`problem-${name}`}>{problem}</Problem>}
    </>
  );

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
        {type === "unit" && <Communities name={name} all={communities} chosen={text} onChange={onChange} />}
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
            不选
          </Option>
        )}
      </div>
    );
  }
  const box = { id: `field-${name}`, className: "r-input r-words", value: text, ...described };
  // No maxLength: it cuts off in silence what is dictated or pasted.
  const left = most ? most - lengthOf(text) : undefined;
  return (
    <div id={`box-${name}`} className="r-field">
      <label className="r-question" htmlFor={box.id}>
        {title}
      </label>
      {notes}
      {type === "long" ? (
        <textarea {...box} rows={4} onChange={(e) => onChange(e.target.value)} />
      ) : (
        <input
          {...box}
          type={type === "phone" ? "tel" : "text"}
          autoComplete={type === "phone" ? "tel" : "off"}
          onChange={(e) => onChange(e.target.value)}
        />
      )}
      {most && left !== undefined && left < most / 5 && (
        <p className="r-quiet">{left < 0 ? `多了 ${-left} 字，请删去一些。` : `还可以写 ${left} 字。`}</p>
      )}
    </div>
  );
}
