import { App, Button, Tabs } from "antd";
import { useState } from "react";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PageHead } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { useWaitingFeedback } from "./useWaitingFeedback";
import { type Feedback, type Tab, useFeedback } from "./api";
import { FeedbackItem } from "./FeedbackItem";
import { AnswerForm, WriteForm } from "./forms";
import "./feedback.css";

const empty: Record<Tab, string> = {
  own: "您尚未提交投诉或建议",
  waiting: "暂无待您答复的投诉建议",
  answered: "暂无已答复的投诉建议",
};

/** Complaints and suggestions (投诉建议): the user's own, and those that the user's post answers. */
export function Component() {
  const { message } = App.useApp();
  const { answers, waiting } = useWaitingFeedback();
  const [search, set] = useFilters();
  const asked = search.get("tab") ?? "waiting";
  const tab: Tab = answers && (asked === "waiting" || asked === "answered") ? asked : "own";
  const pages = useFeedback(tab);
  const [writing, setWriting] = useState(false);
  // Kept here, so that a colleague's answer does not take away the dialog with what has been typed.
  const [answering, setAnswering] = useState<Feedback>();
  const written = () => {
    message.success("已提交，答复后将通知您");
    set({ tab: "own" });
  };
  return (
    <div className="page">
      <PageHead title="投诉建议" help="如对系统使用或事项办理有意见，可在此提出。">
        <Button type="primary" onClick={() => setWriting(true)}>
          填写投诉建议
        </Button>
      </PageHead>
      <div className="panel feedback">
        {answers && (
          <Tabs
            activeKey={tab}
            onChange={(key) => set({ tab: key })}
            items={[
              { key: "waiting", label: waiting > 0 ? `待答复 ${waiting}` : "待答复" },
              { key: "answered", label: "已答复" },
              { key: "own", label: "我提交的" },
            ]}
          />
        )}
        <LoadedPages pages={pages} empty={<EmptyState title={empty[tab]} />}>
          {(items) => (
            <ul>
              {items.map((f) => (
                <FeedbackItem key={f.id} of={f} own={tab === "own"} onAnswer={() => setAnswering(f)} />
              ))}
            </ul>
          )}
        </LoadedPages>
      </div>
      <WriteForm open={writing} onClose={() => setWriting(false)} onWritten={written} />
      {answering && <AnswerForm of={answering} onClose={() => setAnswering(undefined)} />}
    </div>
  );
}
