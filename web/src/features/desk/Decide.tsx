import { LeftOutlined, RightOutlined } from "@ant-design/icons";
import { App, Button, Drawer } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { TaskRow } from "../../api/types";
import { HandbookLink } from "../../components/HandbookLink";
import { Loaded } from "../../components/Loaded";
import { useCase } from "../../components/useCase";
import { useDrawerSize } from "../act/ActDrawer";
import { ActTitle } from "../act/ActTitle";
import { TaskPane } from "../act/TaskPane";
import { adjacentTasks } from "./tasks";

interface Props {
  /** The tasks in the order of the list, and how many there are with those that are not shown yet. */
  rows: TaskRow[];
  total: number;
  /** Nothing else is on the desk, whatever its filters show. */
  isLast: boolean;
  /** The task that is being decided; undefined while closed. */
  task?: string;
  onTask: (task?: string) => void;
}

/** The drawer in which the user works through the task list (the desk). Answering one task opens the next. */
export function Decide({ rows, total, isLast, task, onTask }: Props) {
  const size = useDrawerSize(true);
  const { message } = App.useApp();
  // The list keeps updating meanwhile. Previous and next come from its latest version that contained this task.
  const [seen, setSeen] = useState(rows);
  if (seen !== rows && rows.some((r) => r.task.id === task)) {
    setSeen(rows);
  }
  const { before, after } = adjacentTasks(seen, task);
  const left = total - 1;

  const done = () => {
    const next = after ?? before;
    if (!next && left === 0 && isLast) {
      message.success("待办已全部办理完毕");
    }
    onTask(next);
  };
  return (
    <Drawer
      open={Boolean(task)}
      onClose={() => onTask(undefined)}
      size={size}
      destroyOnHidden
      mask={{ closable: false }}
      className="act-drawer"
      title={task ? <Title task={task} left={left} /> : "办理"}
      extra={
        <span className="row">
          {task && <HandbookLink screen={`/cases/${caseOf(task)}`} />}
          {task && <Link to={`/cases/${encodeURIComponent(caseOf(task))}`}>打开办件</Link>}
          <Button
            icon={<LeftOutlined aria-hidden />}
            disabled={!before}
            onClick={() => onTask(before)}
            aria-label="上一件"
          />
          <Button
            disabled={!after}
            onClick={() => onTask(after)}
            icon={<RightOutlined aria-hidden />}
            iconPlacement="end"
          >
            下一件
          </Button>
        </span>
      }
    >
      {task && <One key={task} task={task} onDone={done} onClose={() => onTask(undefined)} />}
    </Drawer>
  );
}

const caseOf = (task: string) => task.slice(0, task.lastIndexOf("."));

function Title({ task, left }: { task: string; left: number }) {
  const detail = useCase(caseOf(task)).data;
  if (!detail) {
    return "办理";
  }
  const opened = detail.tasks.find((t) => t.id === task);
  return <ActTitle detail={detail} task={opened} label="办理" note={left > 0 ? `剩余 ${left} 件` : undefined} />;
}

interface OneProps {
  task: string;
  onDone: () => void;
  onClose: () => void;
}

function One({ task, onDone, onClose }: OneProps) {
  const query = useCase(caseOf(task));
  const onward = <Button onClick={onDone}>下一件</Button>;
  return (
    <Loaded query={query} rows={8}>
      {(detail) => <TaskPane detail={detail} task={task} onDone={onDone} onClose={onClose} onward={onward} untitled />}
    </Loaded>
  );
}
