import { Button } from "antd";
import { type ReactNode, useState } from "react";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { useMe } from "../../app/session";
import { ActForm } from "./ActForm";
import { handingNotes } from "./actions";
import { outcomeOf } from "./outcome";

interface Props {
  detail: CaseDetail;
  offers: ActionOffer[];
  onDone: () => void;
  onClose: () => void;
  /** Where the user can go once the task is no longer theirs. */
  onward?: ReactNode;
}

/**
 * The form of an action on a case. While answering a task, the user can switch to the forms that transfer it (转办),
 * ask for an opinion (委派) or add a signer (加签), and switch back.
 */
export function ActTask({ detail: latest, offers, onDone, onClose, onward }: Props) {
  const [other, setOther] = useState<ActionOffer>();
  const [first] = offers;
  // A task that ends or moves while its form is open keeps that form, so that a refusal can be read and what was typed can be copied.
  const user = useMe().user.id;
  const ended =
    first?.action === "answer"
      ? outcomeOf(
          latest.tasks.find((t) => t.id === first.task),
          user,
          latest.abridged,
        )
      : undefined;
  const isAnswered =
    Boolean(ended) && latest.tasks.some((t) => t.id === first?.task && t.state === "done" && t.actor_user === user);
  const [detail, setDetail] = useState(latest);
  if (!ended && detail !== latest) {
    setDetail(latest);
  }
  if (other) {
    return (
      <>
        <h3 className="decide-title">{other.label}</h3>
        <ActForm
          key={other.action}
          detail={detail}
          offers={[other]}
          // After adding a later signer, the user still has to answer the task.
          onDone={other.action === "add_after" ? () => setOther(undefined) : onDone}
          onClose={() => setOther(undefined)}
          closeLabel="返回办理"
        />
      </>
    );
  }
  const ways =
    first?.action === "answer"
      ? detail.actions.filter((a) => a.task === first.task && a.allowed && a.action in handingNotes)
      : [];
  const handOver = !ended && ways.length > 0 && (
    <details className="hand-over">
      <summary>转交他人</summary>
      <div>
        {ways.map((a) => (
          <p key={a.action}>
            <Button type="link" title={a.next} onClick={() => setOther(a)}>
              {a.label}
            </Button>
            <span className="muted">{handingNotes[a.action]}</span>
          </p>
        ))}
      </div>
    </details>
  );
  return (
    <ActForm
      detail={detail}
      offers={offers}
      onDone={onDone}
      onClose={onClose}
      outcome={ended}
      isAnswered={isAnswered}
      handOver={handOver}
    >
      {ended && onward}
    </ActForm>
  );
}
