import { Button } from "antd";
import { useState } from "react";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActForm } from "./ActForm";

const handing = ["transfer", "delegate", "add_before", "add_after"];

interface Props {
  detail: CaseDetail;
  offers: ActionOffer[];
  onDone: () => void;
  onClose: () => void;
}

/** The form of an action. From the answers of a task it also leads to 转办, 委派 and 加签, and back. */
export function ActTask({ detail, offers, onDone, onClose }: Props) {
  const [other, setOther] = useState<ActionOffer>();
  const [first] = offers;
  if (other) {
    return (
      <>
        <h3 className="decide-title">{other.label}</h3>
        <ActForm
          key={other.action}
          detail={detail}
          offers={[other]}
          // After 后加签 the task is still the user's to answer.
          onDone={other.action === "add_after" ? () => setOther(undefined) : onDone}
          onClose={() => setOther(undefined)}
          closeLabel="返回办理"
        />
      </>
    );
  }
  const ways =
    first?.action === "answer" ? detail.actions.filter((a) => a.task === first.task && a.allowed && handing.includes(a.action)) : [];
  return (
    <ActForm detail={detail} offers={offers} onDone={onDone} onClose={onClose}>
      {ways.length > 0 && (
        <fieldset className="phrases">
          <legend className="visually-hidden">交给别人</legend>
          <span className="muted">要交给别人：</span>
          {ways.map((a) => (
            <Button key={a.action} size="small" title={a.next} onClick={() => setOther(a)}>
              {a.label}
            </Button>
          ))}
        </fieldset>
      )}
    </ActForm>
  );
}
