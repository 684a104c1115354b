import { More } from "./controls";
import { type Addition, additions } from "./create";

/** The kinds of step that can be added: the common ones, and the others folded. */
export function StepChoices({ onChoose }: { onChoose: (what: Addition) => void }) {
  const { 常用: common, ...others } = additions;
  const buttonsOf = (group: Record<string, readonly [string, string]>) =>
    Object.entries(group).map(([what, [title, hint]]) => (
      <button key={what} type="button" onClick={() => onChoose(what as Addition)}>
        <b>{title}</b> <span>{hint}</span>
      </button>
    ));
  return (
    <>
      <div className="def-additions">{buttonsOf(common)}</div>
      <More title="更多" used={false}>
        <div className="def-additions">
          {Object.entries(others).map(([name, group]) => (
            <fieldset key={name}>
              <legend>{name}</legend>
              {buttonsOf(group)}
            </fieldset>
          ))}
        </div>
      </More>
    </>
  );
}
