import { Input } from "antd";
import type { ListReport } from "../../api/types";
import { Field } from "../../components/Field";
import type { Answers } from "../../components/Questions";
import { keywordFault } from "./draft";

interface Props {
  items: ListReport["wordless"];
  words: Answers;
  onChange: (words: Answers) => void;
}

/**
 * Asks for keywords for the imported items of a work list that have none. Items that forbid work come first, because
 * their keywords block applications.
 */
export function KeywordQuestions({ items, words, onChange }: Props) {
  if (items.length === 0) {
    return null;
  }
  const ask = (item: Props["items"][number]) => {
    const fault = keywordFault(words[item.id] ?? "");
    return (
      <Field key={item.id} label={`「${item.title}」的检索词`}>
        {(id) => (
          <>
            <Input
              id={id}
              maxLength={1000}
              status={fault ? "error" : ""}
              value={words[item.id] ?? item.keywords.join("、")}
              onChange={(e) => onChange({ ...words, [item.id]: e.target.value })}
            />
            {fault && <p role="alert">{fault}</p>}
          </>
        )}
      </Field>
    );
  };
  const negative = items.filter((i) => i.kind === "negative");
  const others = items.filter((i) => i.kind !== "negative");
  return (
    <section className="stack" aria-labelledby="keywords-title">
      <h3 id="keywords-title">有 {items.length} 项未填写检索词</h3>
      <p className="muted">请补充部门的常用表述，以「、」分隔。申请中含有负面清单事项的检索词时，将被拦截。</p>
      {negative.map(ask)}
      {others.length > 0 && (
        <details open={negative.length === 0}>
          <summary>职责清单和协助清单事项（{others.length} 项）</summary>
          <div className="stack">{others.map(ask)}</div>
        </details>
      )}
    </section>
  );
}
