import type { ActionOffer, CaseDetail, Task } from "../../api/types";
import { isOpen } from "../../lib/answers";
import { openTaskOf } from "../../lib/tasks";
import { type ActionGroup, groupActions } from "../act/actions";

/** From this many tasks of one stage on, the menu has one entry for them all. */
const many = 3;

/** The tasks that other people hold in one stage. */
export interface StageRow {
  stage: string;
  title: string;
  groups: ActionGroup[];
}

export interface Panel {
  /** The user's own tasks. */
  mine: ActionGroup[];
  /** Other people's tasks, where a stage has few. */
  few: ActionGroup[];
  stages: StageRow[];
  whole?: ActionGroup;
}

/** Groups the actions on a case by whose task they belong to. Dangerous actions come last in their group. */
export function panelOf(detail: Pick<CaseDetail, "actions" | "tasks">): Panel {
  // Left out are «read», which the page sends by itself, «urge», which stands beside the awaited person's name, and an
  // amendment that already has an open task.
  const offers = detail.actions.filter(
    (a) => !["read", "urge"].includes(a.action) && !a.irrelevant && !openTaskOf(detail, a.stage),
  );
  const tasks = new Map(detail.tasks.map((t) => [t.id, t]));
  const panel: Panel = { mine: [], few: [], stages: [] };
  const byStage = new Map<string, { task: Task; group: ActionGroup }[]>();
  for (const group of groupActions(offers)) {
    group.others.sort((a, b) => Number(a.danger) - Number(b.danger));
    const task = tasks.get(group.task ?? "");
    if (!task) {
      panel.whole = group;
    } else if (task.my || !isOpen(task)) {
      panel.mine.push(group);
    } else {
      byStage.set(task.stage, [...(byStage.get(task.stage) ?? []), { task, group }]);
    }
  }
  for (const [stage, held] of byStage) {
    const groups = held.map((h) => h.group);
    if (held.length < many) {
      panel.few.push(...groups);
      continue;
    }
    panel.stages.push({ stage, title: held[0]?.task.title ?? "", groups });
  }
  return panel;
}

/** The changes that the filer himself can begin now, such as 提前销假. He opens the page for them, so they get their own buttons. */
export function listFilersChanges(detail: CaseDetail): ActionOffer[] {
  const isFilers = (o: ActionOffer) =>
    detail.procedure.stages.some((s) => s.name === o.stage && s.seat.where === "case.filer");
  return panelOf(detail).whole?.others.filter((o) => o.action === "amend" && o.allowed && isFilers(o)) ?? [];
}
