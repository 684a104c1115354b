import { DownOutlined, EllipsisOutlined } from "@ant-design/icons";
import { App, Button, Dropdown, type MenuProps } from "antd";
import { useState } from "react";
import { useNavigate } from "react-router";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { useAct } from "../../components/useAct";
import { useFilters } from "../../components/useFilters";
import { useIsNarrow } from "../../components/useIsNarrow";
import { type ActionGroup, handingNotes, isQuick } from "../act/actions";
import { listFilersChanges, panelOf } from "./panel";
import { Verification } from "./Verification";

type Items = NonNullable<MenuProps["items"]>;

interface Props {
  detail: CaseDetail;
  onAct: (offers: ActionOffer[]) => void;
  /** The entries that stand for those buttons of the head for which a phone has no room. */
  leading: Items;
}

const revealKey = "reveal";

/**
 * The “more” menu (更多) of a case, with every action except 催办 and the answers to the user's tasks. Changes that the
 * applicant can start also get buttons of their own.
 */
export function MoreActions({ detail, onAct, leading }: Props) {
  const { number, closed_at } = detail.case;
  const { message } = App.useApp();
  const navigate = useNavigate();
  const act = useAct(number);
  const isNarrow = useIsNarrow();
  const [, set] = useFilters();
  const [open, setOpen] = useState(false);
  const [showsRefused, setShowsRefused] = useState(false);
  const [verifying, setVerifying] = useState(false);

  // An amendment that asks nothing is opened at once, and the page opens its drawer as soon as it has the task.
  const run = (offer: ActionOffer) => {
    if (!isQuick(offer)) {
      onAct([offer]);
      return;
    }
    act.mutateAsync({ offer, input: {} }).then(
      () => set({ amend: offer.stage }),
      (error) => void message.warning(errorMessage(error), 6),
    );
  };

  const { mine, few, stages, whole } = panelOf(detail);
  const rest = whole ? [whole] : [];
  const itemsOf = (groups: ActionGroup[]) => groups.flatMap((g) => listGroup(g, detail, showsRefused, run));
  const hasRefused = !closed_at && [...mine, ...few, ...rest].some((g) => g.others.some((o) => !o.allowed));
  const slip = {
    key: "slip",
    label: "居民查询单",
    onClick: () => navigate(`/cases/${encodeURIComponent(number)}/slip`),
  };
  const items: Items = [
    ...leading,
    ...itemsOf([...mine, ...few]),
    ...stages
      .map(({ stage, title, groups }) => ({ key: `stage:${stage}`, label: title, children: itemsOf(groups) }))
      .filter(({ children }) => children.length > 0),
    ...itemsOf(rest),
    { type: "divider" },
    ...(detail.procedure.slip ? [slip] : []),
    { key: "verify", label: "检查记录是否被改动", onClick: () => setVerifying(true) },
    ...(hasRefused ? [{ key: revealKey, label: `${showsRefused ? "收起" : "查看"}当前不可用的操作` }] : []),
  ];

  return (
    <>
      {listFilersChanges(detail).map((offer) => (
        <Button key={offer.stage} disabled={act.isPending} onClick={() => run(offer)}>
          {offer.label}
        </Button>
      ))}
      <Dropdown
        open={open}
        onOpenChange={(isOpen, { source }) => source === "trigger" && setOpen(isOpen)}
        trigger={["click"]}
        placement="bottomRight"
        autoFocus
        destroyOnHidden
        rootClassName="more-actions"
        menu={{
          items,
          triggerSubMenuAction: "click",
          onClick: ({ key }) => (key === revealKey ? setShowsRefused(!showsRefused) : setOpen(false)),
        }}
      >
        <Button aria-label="更多" aria-haspopup="menu" aria-expanded={open} loading={act.isPending}>
          {isNarrow ? (
            <EllipsisOutlined aria-hidden />
          ) : (
            <>
              更多 <DownOutlined aria-hidden />
            </>
          )}
        </Button>
      </Dropdown>
      {verifying && <Verification number={number} onClose={() => setVerifying(false)} />}
    </>
  );
}

/** The entries for one task, or for the whole case. With `showsRefused`, also those that are not possible now, and why. */
function listGroup(
  group: ActionGroup,
  detail: CaseDetail,
  showsRefused: boolean,
  run: (o: ActionOffer) => void,
): Items {
  const task = detail.tasks.find((t) => t.id === group.task);
  // The user's own tasks are answered under 我的待办.
  const answers = task?.my ? [] : group.answers.filter((a) => a.allowed);
  const offers = [...answers, ...group.others.filter((o) => showsRefused || o.allowed)];
  if (offers.length === 0) {
    return [];
  }

  const children = offers.map((o) => {
    const note = o.allowed ? task?.my && handingNotes[o.action] : o.why_not;
    return {
      key: `${group.key}:${o.action}:${o.answer ?? o.stage}`,
      danger: o.danger && o.allowed,
      disabled: !o.allowed,
      onClick: () => run(o),
      label: (
        <>
          <span className="more-label">{o.label}</span>
          {note && <span className="more-note">{note}</span>}
        </>
      ),
    };
  });
  const label = task ? `${task.title} · ${task.holder.user_name || task.holder.unit_name}` : "本办件";
  return [{ type: "group", key: `group:${group.key}`, label, children }];
}
