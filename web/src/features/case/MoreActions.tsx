import { DownOutlined } from "@ant-design/icons";
import { App, Button, Popover, Select } from "antd";
import { type KeyboardEvent, useRef, useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActionButton } from "../../components/ActionButton";
import { type ActInput, useAct } from "../../components/useAct";
import { useFilters } from "../../components/useFilters";
import { counter } from "../../lib/answers";
import { holderTitle } from "../../lib/names";
import { type ActionGroup, isQuick } from "../act/actions";
import { allowedOf, listFilersChanges, panelOf, type StageRow } from "./panel";
import { Verification } from "./Verification";

interface Props {
  detail: CaseDetail;
  onAct: (offers: ActionOffer[]) => void;
}

/** Does an action: at once if it decides nothing and asks nothing, and otherwise in its drawer. `done` is the message of success. */
type Run = (offer: ActionOffer, input?: ActInput, done?: string) => void;

/**
 * The “more” menu (更多) of a case, with every action except the answers to the user's tasks. Changes that the
 * applicant can start also get buttons of their own.
 */
export function MoreActions({ detail, onAct }: Props) {
  const { message } = App.useApp();
  const act = useAct(detail.case.number);
  const [, set] = useFilters();
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    setOpen(false);
    button.current?.focus();
  };
  const run: Run = (offer, input = {}, done = `已${offer.label.replace(/^已/, "")}`) => {
    close();
    if (!isQuick(offer)) {
      onAct([offer]);
      return;
    }
    act.mutateAsync({ offer, input }).then(
      // The page opens the drawer of an amendment as soon as it has the task.
      () => (offer.stage ? set({ amend: offer.stage }) : void message.success(done)),
      (error) => void message.warning(errorMessage(error), 6),
    );
  };
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      close();
    }
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only hears Escape from the controls inside
    <div className="more-anchor" onKeyDown={closeOnEscape}>
      {listFilersChanges(detail).map((offer) => (
        <Button key={offer.stage} disabled={act.isPending} onClick={() => run(offer)}>
          {offer.label}
        </Button>
      ))}
      <Popover
        open={open}
        onOpenChange={setOpen}
        trigger="click"
        placement="bottomRight"
        arrow={false}
        destroyOnHidden
        getPopupContainer={(trigger) => trigger.parentElement ?? document.body}
        content={<Actions detail={detail} run={run} />}
      >
        <Button ref={button} aria-expanded={open} loading={act.isPending}>
          更多 <DownOutlined aria-hidden />
        </Button>
      </Popover>
    </div>
  );
}

interface ListProps {
  detail: CaseDetail;
  run: Run;
}

/** The actions by task, the user's own first. Those that are not possible now appear on request, with the reason. */
function Actions({ detail, run }: ListProps) {
  const [all, setAll] = useState(false);
  const { number, closed_at } = detail.case;
  const { mine, few, stages, whole } = panelOf(detail);
  const rest = whole ? [whole] : [];
  const refused = !closed_at && [...mine, ...few, ...rest].some((g) => g.others.some((o) => !o.allowed));
  const group = (g: ActionGroup) => <Group key={g.key} group={g} detail={detail} run={run} all={all} />;
  return (
    <div className="more-actions">
      {[...mine, ...few].map(group)}
      {stages.map((row) => (
        <Stage key={row.stage} row={row} detail={detail} run={run} all={all} />
      ))}
      {rest.map(group)}
      <section className="action-group" aria-label="记录">
        <h3>记录</h3>
        <div className="action-buttons">
          {detail.procedure.slip && (
            <Link to={`/cases/${encodeURIComponent(number)}/slip`}>
              <Button tabIndex={-1}>居民查询单</Button>
            </Link>
          )}
          <Verification number={number} />
        </div>
      </section>
      {refused && (
        <button type="button" className="link-button" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? "收起当前不可用的操作" : "查看当前不可用的操作"}
        </button>
      )}
    </div>
  );
}

/** Many tasks of one stage: their number, one reminder for all, and the actions on a single one once it is chosen. */
function Stage({ row, detail, run, all }: ListProps & { row: StageRow; all: boolean }) {
  const [chosen, setChosen] = useState<string>();
  const holders = new Map(detail.tasks.map((t) => [t.id, holderTitle(t.holder)]));
  const one = row.groups.find((g) => g.key === chosen);
  const each = counter(detail.tasks.filter((t) => row.groups.some((g) => g.key === t.id)));
  const [urge] = row.urges;
  const skipped = row.groups.length - row.urges.length;
  const why = row.groups.flatMap((g) => g.others).find((o) => o.action === "urge" && !o.allowed)?.why_not;
  return (
    <>
      <section className="action-group" aria-label={row.title}>
        <h3>
          {row.title} · {row.groups.length} {each}未反馈
        </h3>
        {urge && (
          <Button block onClick={() => run(urge, { all: true }, `已催办 ${row.urges.length} ${each}`)}>
            催办未反馈的 {row.urges.length} {each}
          </Button>
        )}
        {why && (
          <p className="muted">
            {urge && `另有 ${skipped} ${each}当前无法催办，例如：`}
            {why}
          </p>
        )}
        <Select
          allowClear
          showSearch={{ optionFilterProp: "label" }}
          placeholder="选择要处理的单位"
          aria-label={`${row.title}：选择要处理的单位`}
          value={one?.key}
          onChange={setChosen}
          options={row.groups.map((g) => ({ value: g.key, label: holders.get(g.key) }))}
        />
      </section>
      {one && <Group group={one} detail={detail} run={run} all={all || allowedOf(one).length === 0} />}
    </>
  );
}

/** The actions on one task, or on the whole case. With `all`, also those that are not possible now. */
function Group({ group, detail, run, all }: ListProps & { group: ActionGroup; all: boolean }) {
  const task = detail.tasks.find((t) => t.id === group.task);
  const title = task ? `${task.title} · ${task.holder.user_name || task.holder.unit_name}` : "本办件";
  const offers = group.others.filter((o) => all || o.allowed);
  // The user's own tasks are answered under 待您办理.
  const answers = task?.my ? [] : group.answers.filter((a) => a.allowed);
  if (offers.length + answers.length === 0) {
    return null;
  }
  return (
    <section className="action-group" aria-label={title}>
      <h3>{title}</h3>
      <div className="action-buttons">
        {[...answers, ...offers].map((o) => (
          <ActionButton key={`${o.action}:${o.answer ?? o.stage}`} offer={o} onClick={() => run(o)} />
        ))}
      </div>
    </section>
  );
}
