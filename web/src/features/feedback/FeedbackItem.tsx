import { Alert, Button } from "antd";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import { useButtonWrite } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { moment } from "../../lib/dates";
import { deskNames, type Feedback, kindNames } from "./api";

function StateTag({ of }: { of: Feedback }) {
  if (of.state === "waiting") {
    return (
      <span className={`tag ${of.days >= 7 ? "tag-red" : "tag-yellow"}`}>
        待答复，{of.days > 0 ? `已等待 ${of.days} 天` : "今天提交"}
      </span>
    );
  }
  return of.state === "answered" ? (
    <span className="tag tag-accent">已答复</span>
  ) : (
    <span className="tag tag-grey">已撤回</span>
  );
}

export function FeedbackItem({ of, own, onAnswer }: { of: Feedback; own: boolean; onAnswer: () => void }) {
  return (
    <li className="feedback-item stack">
      <p className="row">
        <strong>{kindNames[of.kind]}</strong>
        <StateTag of={of} />
        <span className="muted">编号 {of.id}</span>
      </p>
      <p className="muted">
        {own ? "" : `${of.user_name}（${of.unit_name}） `}
        {moment(of.at)} 提交至{deskNames[of.desk]}
        {of.about_name && `，${of.about_name}回避`}
      </p>
      {of.state === "withdrawn" ? <p className="muted">内容已删除。</p> : <p className="pre">{of.text}</p>}
      {of.answer && (
        <div className="feedback-answer">
          <p className="muted">
            {of.answered_by} {moment(of.closed_at)} 答复
          </p>
          <p className="pre">{of.answer}</p>
        </div>
      )}
      {of.stranded && (
        <Alert type="warning" showIcon title="该受理方暂无答复人员。您可等待人员到任，或向另一受理方重新提交。" />
      )}
      {of.state === "waiting" && (
        <div>
          {own ? (
            <Withdraw id={of.id} />
          ) : (
            <Button type="primary" onClick={onAnswer}>
              答复
            </Button>
          )}
        </div>
      )}
    </li>
  );
}

function Withdraw({ id }: { id: string }) {
  const withdraw = useButtonWrite(keys.feedback(), () =>
    api.DELETE("/api/v1/me/feedback/{id}", { params: { header: once(), path: { id } } }),
  );
  return (
    <ConfirmRemoval
      title="撤回该投诉建议"
      description="撤回后内容立即删除，受理方不再答复。"
      okText="撤回"
      onConfirm={() => withdraw.mutate()}
    >
      <Button loading={withdraw.isPending}>撤回</Button>
    </ConfirmRemoval>
  );
}
