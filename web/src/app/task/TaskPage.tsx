import { Button } from "antd";
import { useState } from "react";
import { Link, useSearchParams } from "react-router";
import type { CaseDetail } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { Sentence } from "../../components/Sentence";
import { useCase } from "../../components/useCase";
import { useOverflowWarning } from "../../components/useOverflowWarning";
import { TaskPane } from "../../features/act/TaskPane";
import { withBase } from "../../lib/base";
import { useMe } from "../session";
import { isPhone, noteAnswering, ToConsole } from "./InConsole";

/** A light page for phones, on which the user answers the task that a notification links to. */
export function TaskPage({ number }: { number: string }) {
  useOverflowWarning();
  const task = useSearchParams()[0].get("act");
  const [here] = useState(isPhone); // turning the phone does not change the page
  const query = useCase(number);
  const me = useMe();
  if (!task || !here) {
    return <ToConsole />;
  }
  return (
    <div className="task-page">
      <header className="task-top">
        <span className="brand-mark" aria-hidden>
          共
        </span>
        <span className="muted">{me.user.name}</span>
        <a href={withBase("/desk")}>工作台</a>
      </header>
      <main className="stack" onInput={noteAnswering} onClickCapture={noteAnswering}>
        <Loaded query={query}>
          {(detail) => <Task key={task} detail={detail} task={task} loading={query.isFetching} />}
        </Loaded>
      </main>
    </div>
  );
}

function Task({ detail, task, loading }: { detail: CaseDetail; task: string; loading: boolean }) {
  const [done, setDone] = useState(false);
  const { number, title } = detail.case;
  const desk = withBase("/desk");
  const finish = () => {
    setDone(true);
    window.scrollTo(0, 0);
  };
  const next = detail.tasks.find((t) => t.id !== task && t.my && t.state === "open" && !t.optional);
  const onward = (
    <>
      {next && (
        <Link className="ant-btn ant-btn-primary" to={`?act=${encodeURIComponent(next.id)}`}>
          继续办理：{[next.title, next.subject].filter(Boolean).join(" · ")}
        </Link>
      )}
      <Button type={next ? "default" : "primary"} href={desk}>
        前往工作台
      </Button>
    </>
  );
  return (
    <>
      <div>
        <h1>{title}</h1>
        <a href={withBase(`/cases/${encodeURIComponent(number)}`)}>{number} 的办理记录和材料</a>
      </div>
      {done ? (
        <div className="stack" role="status">
          <h2>已提交</h2>
          {!loading && <Sentence of={detail.sentence} />}
          {onward}
        </div>
      ) : (
        <TaskPane
          detail={detail}
          task={task}
          onDone={finish}
          onClose={() => window.location.assign(desk)}
          onward={onward}
        />
      )}
    </>
  );
}
