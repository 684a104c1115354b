import { Button } from "antd";
import { Link } from "react-router";
import { useMe } from "../../app/session";
import { AwaitedPerson, Reminders, UrgeButton } from "../../components/Awaited";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { DueTag, StateTag } from "../../components/Tags";
import { moment } from "../../lib/dates";
import { notedResult } from "../../lib/results";
import { withWaitWords } from "../../lib/waits";
import { useStarted } from "./api";

/** Lists the cases that the user's posts have filed, each with whom it waits for. */
export function StartedList({ text }: { text?: string }) {
  const me = useMe();
  const pages = useStarted(text);
  return (
    <LoadedPages
      pages={pages}
      empty={
        <EmptyState
          title={text ? `未找到「${text}」` : "您尚未发起办件"}
          hint="您和本岗位发起的办件将在此列出，可查看当前办理人和剩余时间。"
          action={me.menu.includes("launch") ? <LinkButton to="/launch">去发起</LinkButton> : undefined}
        />
      }
    >
      {(rows) => (
        <ul className="tasks">
          {rows.map((c) => (
            <li className="task" key={c.number}>
              <div className="task-main">
                <p className="task-title">
                  <Link to={`/cases/${encodeURIComponent(c.number)}`}>{c.title}</Link>
                </p>
                <p className="task-meta">
                  <span className="num only-wide">{c.number}</span>
                  <StateTag state={c.state} name={c.end_name ?? c.state_name} />
                  <span>{c.segment}</span>
                  <span>{moment(c.started_at)} 发起</span>
                </p>
              </div>
              <div className="task-who task-awaited">
                <span className="task-name">
                  <AwaitedPerson
                    of={c.awaited}
                    fallback={withWaitWords(c).next_who || (c.closed_at ? "" : "系统处理中")}
                  />
                </span>
                <span className="task-label task-name">
                  <Reminders of={c.awaited} short />
                </span>
              </div>
              <div className="task-due">
                {c.closed_at ? (
                  <span className="muted">{notedResult(c) || "已结束"}</span>
                ) : (
                  <DueTag
                    day={c.next_day}
                    begins={c.begins}
                    left={c.left}
                    card={c.card}
                    paused={c.paused}
                    suspended={c.suspended}
                  />
                )}
              </div>
              <div className="task-button">
                <UrgeButton of={c.awaited} />
                <Link to={`/cases/${encodeURIComponent(c.number)}`} tabIndex={-1} className="task-open">
                  <Button size="small" aria-label={`查看：${c.title}`}>
                    查看
                  </Button>
                </Link>
              </div>
            </li>
          ))}
        </ul>
      )}
    </LoadedPages>
  );
}
