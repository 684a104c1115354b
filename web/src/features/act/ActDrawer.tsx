import { Drawer, Grid } from "antd";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActingTag } from "../../components/Tags";
import { ActTask } from "./ActTask";

interface Props {
  detail: CaseDetail;
  /** The answers of one task, or one other action; undefined while closed. */
  offers?: ActionOffer[];
  onClose: () => void;
}

/** What do I say? One drawer for deciding and for every other action. */
export function ActDrawer({ detail, offers, onClose }: Props) {
  const first = offers?.[0];
  const size = useDrawerSize(first?.action === "answer");
  return (
    <Drawer
      open={Boolean(offers)}
      onClose={onClose}
      size={size}
      title={first ? <ActTitle of={first} detail={detail} /> : ""}
      destroyOnHidden
      mask={{ closable: false }}
    >
      {offers && first && (
        <ActTask
          key={`${first.task}:${first.action}`}
          detail={detail}
          offers={offers}
          onDone={onClose}
          onClose={onClose}
        />
      )}
    </Drawer>
  );
}

/** Whoever decides has what he must know beside his answer, where the screen has room for it: see act.css. */
export function useDrawerSize(decides: boolean) {
  const { md, xl } = Grid.useBreakpoint();
  if (!md) {
    return "100%";
  }
  return decides ? (xl ? 1000 : 740) : 560;
}

/** What one is about to do, and in whose name. */
export function ActTitle({ of: offer, detail }: { of: ActionOffer; detail: CaseDetail }) {
  const acting = detail.tasks.find((t) => t.id === offer.task)?.for;
  return (
    <span className="row">
      {titleOf(offer, detail)}
      {acting && <ActingTag who={acting} />}
    </span>
  );
}

function titleOf(offer: ActionOffer, detail: CaseDetail): string {
  if (offer.action !== "answer") {
    return offer.label;
  }
  const task = detail.tasks.find((t) => t.id === offer.task);
  const what = task?.added ? "加签意见" : "办理";
  return task ? `${what}：${task.title}${task.subject ? ` · ${task.subject}` : ""}` : what;
}
