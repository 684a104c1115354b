import { CheckOutlined } from "@ant-design/icons";
import type { Board } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { shortDay } from "../../lib/dates";

const stateWords = { done: "已完成", now: "进行中", todo: "未开始" };

/** Shows the steps of a vote with their dates, and the next action as the primary button. */
export function PollSteps({ board: { path, next } }: { board: Board }) {
  return (
    <section className="panel panel-pad path" aria-label="表决进度">
      <ol className="path-steps">
        {path.map((s) => (
          <li key={s.key} className={`path-step path-${s.state}`} aria-current={s.state === "now" ? "step" : undefined}>
            <span className="path-dot" aria-hidden>
              {s.state === "done" && <CheckOutlined />}
            </span>
            <span className="path-title">
              {s.title}
              <span className="visually-hidden">，{stateWords[s.state]}</span>
            </span>
            <span className="path-days num">{daysOf(s)}</span>
          </li>
        ))}
      </ol>
      {next && (
        <div className="path-next">
          <LinkButton to={next.link} type="primary" size="large">
            {next.label}
          </LinkButton>
          {next.why && <span className="muted">{next.why}</span>}
        </div>
      )}
    </section>
  );
}

function daysOf({ from, until }: Board["path"][number]): string {
  if (!from) {
    return "";
  }
  return until ? `${shortDay(from)} 至 ${shortDay(until)}` : shortDay(from);
}
