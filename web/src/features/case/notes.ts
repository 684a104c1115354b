import type { CaseDetail } from "../../api/types";
import { answersByStage, counter, isOpen, markLabel, type StageAnswers, tally } from "../../lib/answers";
import { dayOf, shortDay } from "../../lib/dates";
import { type Segment, stagesOfEachUnit } from "../../lib/stages";

type Progress = Pick<CaseDetail, "tasks" | "waits">;

const words: Record<Segment["state"], string> = {
  done: "已完成",
  now: "进行中",
  ahead: "未开始",
  skipped: "未经过",
  ended: "到此结束",
};

/** For whom or what a case waits. */
export function waitTitle(w: CaseDetail["waits"][number]): string {
  if (w.party) {
    return `${w.party.who} ${w.party.does}`;
  }
  return w.court === "时间" ? w.for : `${w.court} ${w.for}`;
}

/** What the stage bar says under a segment: what it waits for, or how it ended. */
export function segmentNote(s: Segment, progress: Progress): string {
  const last = s.stages.at(-1);
  if (last && s.state === "now") {
    return awaitedIn(s, progress) || words.now;
  }
  if (!last?.left) {
    return words[s.state];
  }
  const ofEach = stagesOfEachUnit(progress.tasks);
  const own = progress.tasks.filter(
    (t) => ofEach.has(t.stage) && !t.added && s.stages.some((r) => r.stage === t.stage),
  );
  const sums = answersByStage(own).map(sumUp);
  // Stages side by side all say how they ended.
  const beside = s.stages.filter((r) => r.round === last.round && r.left && r.text && !ofEach.has(r.stage));
  const texts = beside.map((r) => (beside.length + sums.length > 1 ? `${r.title}：${r.text}` : r.text));
  return [shortDay(dayOf(last.left)), [...texts, ...sums].join("；")].filter(Boolean).join(" ");
}

/** The open stages of a segment. If all of them are optional, the waits of the case. */
function awaitedIn(s: Segment, { tasks, waits }: Progress): string {
  const open = s.stages.filter((r) => !r.left);
  const required = open.filter((r) => !tasks.some((t) => t.stage === r.stage && isOpen(t) && t.optional));
  if (open.length > 0 && required.length === 0) {
    return waits.flatMap((w) => (w.closed ? [] : waitTitle(w))).join("、");
  }
  return [...new Set(required.map((r) => r.title))].join("、");
}

/** The last answer of every unit in a stage, counted. */
function sumUp({ title, tasks }: StageAnswers): string {
  const counts = tally(tasks).map(([mark, n]) => `${markLabel(mark, tasks)} ${n} ${counter(tasks)}`);
  return `${title}：${counts.join("，")}`;
}
