import { Alert, App } from "antd";
import { useNavigate } from "react-router";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail, ElectionBoard } from "../../api/types";
import { ActionButton } from "../../components/ActionButton";
import { HandbookLink } from "../../components/HandbookLink";
import { LinkButton } from "../../components/LinkButton";
import { useAct } from "../../components/useAct";
import { useCase } from "../../components/useCase";
import { openTaskOf } from "../../lib/tasks";

const amendments = ["add_station", "suspend_poll", "void_box", "repoll", "revoke_box"];

/**
 * Offers the actions for problems at polling stations, such as suspending the vote or voiding a ballot box. Actions
 * that are for somebody else to decide are left out.
 */
export function Incidents({ board }: { board: ElectionBoard }) {
  const detail = useCase(board.case.number).data;
  const voting = board.ballots.some((b) => !b.result);
  const offers = detail?.actions.filter((a) => a.action === "amend" && amendments.includes(a.stage ?? "")) ?? [];
  const taskOf = (stage?: string) => detail?.tasks.find((t) => t.id === openTaskOf(detail, stage));
  const shown = offers.filter((o) => o.allowed || taskOf(o.stage)?.my || (voting && !o.irrelevant));
  const ruling = taskOf("poll_ruling");
  if (!detail || (shown.length === 0 && !ruling)) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="incidents-title">
      <h2 id="incidents-title">投票站异常情况</h2>
      {ruling && (
        <Alert
          type="warning"
          showIcon
          title={`${ruling.subject}。待${ruling.holder.unit_name}作出处理决定。`}
          action={
            ruling.my && (
              <LinkButton to={taskLink(detail, ruling.id)} type="primary">
                作出决定
              </LinkButton>
            )
          }
        />
      )}
      <div className="row">
        {shown.map((o) => (
          <Amend key={o.stage} detail={detail} offer={o} />
        ))}
      </div>
      <p className="muted">
        每项决定均须写明理由，随即公告。决定人和重新投票期限为系统默认，详见
        <HandbookLink page="counting#系统默认的处理规则" />。
      </p>
    </section>
  );
}

function taskLink(detail: CaseDetail, task: string): string {
  return `/cases/${encodeURIComponent(detail.case.number)}?act=${encodeURIComponent(task)}`;
}

/** Opens an amendment and leads to its form on the case page. */
function Amend({ detail, offer }: { detail: CaseDetail; offer: ActionOffer }) {
  const { message } = App.useApp();
  const navigate = useNavigate();
  const act = useAct(detail.case.number);
  const open = detail.tasks.find((t) => t.id === openTaskOf(detail, offer.stage) && t.my);
  if (open) {
    return <LinkButton to={taskLink(detail, open.id)}>继续办理：{offer.label}</LinkButton>;
  }
  const start = () =>
    act.mutate(
      { offer, input: {} },
      {
        onSuccess: () => void navigate(`/cases/${encodeURIComponent(detail.case.number)}?amend=${offer.stage}`),
        onError: (error) => void message.warning(errorMessage(error), 6),
      },
    );
  return <ActionButton offer={offer} loading={act.isPending} onClick={start} />;
}
