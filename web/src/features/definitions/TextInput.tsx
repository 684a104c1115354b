import { useLayoutEffect, useRef } from "react";
import { ChipText } from "../templates/ChipText";
import "../templates/templates.css";
import { useEditor } from "./context";
import { SelectField } from "./controls";
import { printable } from "./decode";
import type { Placed } from "./order";
import { toChips, toSource, type Variable, variablesOf } from "./texts";
import type { Editing } from "./types";

interface Props extends Editing<string> {
  label: string;
  /** The step to which the text belongs. It is absent for the title of a case. */
  at?: Placed;
  lines?: boolean;
  /** In place of those of the line. */
  variables?: Variable[];
}

/** Edits a text with placeholders for form values and earlier answers. */
export function TextInput({ label, value, onChange, at, lines, variables: given }: Props) {
  const { d, readOnly } = useEditor();
  const variables = given ?? variablesOf(d, at);
  const text = toChips(value, variables);
  const box = useRef<HTMLTextAreaElement>(null);
  const caret = useRef<number>(undefined);
  const visited = useRef(false);
  useLayoutEffect(() => {
    if (caret.current !== undefined) {
      box.current?.focus();
      box.current?.setSelectionRange(caret.current, caret.current);
      caret.current = undefined;
    }
  });
  const insert = (chip: string) => {
    const { selectionStart = text.length, selectionEnd = text.length } = (visited.current && box.current) || {};
    caret.current = selectionStart + chip.length;
    onChange(toSource(text.slice(0, selectionStart) + chip + text.slice(selectionEnd), variables));
  };
  const offered = readOnly ? [] : variables.filter((v) => v.offered);
  return (
    <div className={lines ? "def-text def-text-lines" : "def-text"}>
      <ChipText
        ref={box}
        aria-label={label}
        rows={1}
        value={text}
        fields={variables.map((v) => ({ field: v.name, means: v.title }))}
        readOnly={readOnly}
        onFocus={() => {
          visited.current = true;
        }}
        onChange={(e) =>
          onChange(toSource(printable(e.target.value).replace(lines ? /\t/g : /[\n\t]/g, ""), variables))
        }
      />
      {offered.length > 0 && (
        <SelectField
          label={`在${label}中插入`}
          placeholder="插入…"
          value={undefined}
          options={offered.map((v) => ({ value: v.title, label: v.title }))}
          onChange={(title) => insert(`【${title}】`)}
        />
      )}
    </div>
  );
}
