import { App, Button, Select } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActionButton } from "../../components/ActionButton";
import { type ActInput, useAct } from "../../components/useAct";
import { useFilters } from "../../components/useFilters";
import { counter } from "../../lib/answers";
import { holderTitle } from "../../lib/names";
import { type ActionGroup, isQuick } from "../act/actions";
import { allowedOf, panelOf, type StageRow } from "./panel";

interface Props {
  detail: CaseDetail;
  onAct: (offers: ActionOffer[]) => void;
}

/** What the user can do now, own tasks first. Actions that are not possible now appear on request, with the reason. */
export function ActionPanel({ detail, onAct }: Props) {
  const [all, setAll] = useState(false);
  const { mine, few, stages, whole } = panelOf(detail);
  const rest = whole ? [whole] : [];
  const usable = (g: ActionGroup) => all || allowedOf(g).length > 0;
  const refused = !detail.case.closed_at && [...mine, ...few, ...rest].some((g) => g.others.some((o) => !o.allowed));
  const group = (g: ActionGroup) => <Group key={g.key} group={g} detail={detail} onAct={onAct} all={all} />;
  return (
    <aside className="panel actions" aria-labelledby="actions-title">
      <h2 id="actions-title">办理</h2>
      {mine.length + stages.length === 0 && ![...few, ...rest].some(usable) && (
        <p className="muted actions-none">{detail.case.closed_at ? "这件事已经结束。" : "现在没有需要您办理的事。"}</p>
      )}
      {mine.map(group)}
      {few.filter(usable).map(group)}
      {stages.map((row) => (
        <Stage key={row.stage} row={row} detail={detail} onAct={onAct} all={all} />
      ))}
      {rest.filter(usable).map(group)}
      {refused && (
        <Button type="link" size="small" className="actions-all" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? "收起现在不能使用的操作" : "查看现在不能使用的操作"}
        </Button>
      )}
    </aside>
  );
}

/** Many tasks of one stage: their number, one reminder for all, and the actions on a single one once it is chosen. */
function Stage({ row, detail, onAct, all }: Props & { row: StageRow; all: boolean }) {
  const { run, isRunning } = useQuick(detail);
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
          {row.title} · {row.groups.length} {each}未答
        </h3>
        {urge && (
          <Button
            block
            loading={isRunning(urge)}
            onClick={() => void run(urge, { all: true }, `已催办 ${row.urges.length} ${each}`)}
          >
            催办未答的 {row.urges.length} {each}
          </Button>
        )}
        {why && (
          <p className="action-next">
            {urge && `另有 ${skipped} ${each}现在不能催办，例如：`}
            {why}
          </p>
        )}
        <Select
          allowClear
          showSearch={{ optionFilterProp: "label" }}
          placeholder="只处理其中一家"
          aria-label={`${row.title}：只处理其中一家`}
          value={one?.key}
          onChange={setChosen}
          options={row.groups.map((g) => ({ value: g.key, label: holders.get(g.key) }))}
        />
      </section>
      {one && <Group group={one} detail={detail} onAct={onAct} all={all || allowedOf(one).length === 0} />}
    </>
  );
}

/** Does at once what decides nothing and asks nothing. */
function useQuick(detail: CaseDetail) {
  const { message } = App.useApp();
  const act = useAct(detail.case.number);
  const [, set] = useFilters();
  const run = async (offer: ActionOffer, input: ActInput = {}, done = `已${offer.label.replace(/^已/, "")}`) => {
    try {
      await act.mutateAsync({ offer, input });
      if (offer.stage) {
        set({ amend: offer.stage }); // the page opens the drawer as soon as it has the task
      } else {
        message.success(done);
      }
    } catch (error) {
      message.warning(errorMessage(error), 6);
    }
  };
  return { run, isRunning: (offer: ActionOffer) => act.isPending && act.variables?.offer === offer };
}

/** The actions on one task, or on the whole case. With `all`, also those that are not possible now. */
function Group({ group, detail, onAct, all }: Props & { group: ActionGroup; all: boolean }) {
  const { run, isRunning } = useQuick(detail);
  const task = detail.tasks.find((t) => t.id === group.task);
  const title = task ? `${task.title} · ${task.holder.user_name || task.holder.unit_name}` : "整件事";
  const decidable = group.answers.some((a) => a.allowed);
  const main = group.answers.find((a) => a.main && a.allowed);
  const first = group.answers.find((a) => a.first)?.first;
  return (
    <section className="action-group" aria-label={title}>
      <h3>{title}</h3>
      {decidable && (
        <>
          <Button type="primary" block onClick={() => onAct(group.answers)}>
            办理：{task?.does || task?.title}
            {task?.for ? ` · 代 ${task.for}` : ""}
          </Button>
          <p className="action-next">
            可选：{group.answers.map((a) => `「${a.label}」`).join("")}
            {main?.next ? <span className="action-next-line">{main.next}</span> : null}
          </p>
        </>
      )}
      {first && (
        <Link to={first.link}>
          <Button type="primary" block>
            {first.label}
          </Button>
        </Link>
      )}
      {task?.my && !decidable && group.answers[0] && <p className="action-next">{group.answers[0].why_not}</p>}
      <div className="action-buttons">
        {group.others
          .filter((o) => all || o.allowed)
          .map((o) => (
            <ActionButton
              key={`${o.action}:${o.stage ?? ""}`}
              offer={o}
              loading={isRunning(o)}
              onClick={() => (isQuick(o) ? void run(o) : onAct([o]))}
            />
          ))}
      </div>
    </section>
  );
}
