import type { ActionOffer, CaseDetail, FormData } from "../../api/types";
import type { Happened } from "../../components/useAct";
import { type Day, shortDay } from "../../lib/dates";
import type { Missing } from "./missing";

// A step may be recorded later than it was taken. The answer then carries the real day and the reason for the delay.

type Needs = Pick<
  ActionOffer["needs"],
  "asks_day" | "known_day" | "earliest_day" | "earlier_only" | "day_field" | "before_task" | "late_reason"
>;

export type Deadlines = Pick<CaseDetail["tasks"][number], "day" | "missed" | "overdue">;

/** The first day that an answer may name; undefined if it can have no day but today. */
export const firstDay = (needs: Needs) => needs.before_task?.earliest_day ?? needs.earliest_day;

const HALF_A_YEAR = 183 * 86_400_000;

/** Whether a first day is worth stating. One that lies far back only guards against a mistyped year. */
export const isNearLimit = (first: Day, today: Day) => Date.parse(today) - Date.parse(first) < HALF_A_YEAR;

/** The field of the form that holds the day of the step, if there is one. */
export const dayField = (needs: Needs | undefined) => needs?.day_field ?? needs?.before_task?.day_field;

/**
 * Returns the day of an answer with its reason. A day in the form counts if it is an earlier one that the answer can
 * have. It has a reason only if it meets a deadline that has passed, and the case's earlier reason is proposed then.
 */
export function dayOfAnswer(
  needs: Needs | undefined,
  task: Deadlines | undefined,
  form: FormData,
  typed: Happened | undefined,
  today: Day,
): Happened | undefined {
  const field = dayField(needs);
  if (!needs || !field) {
    return typed ?? (needs?.known_day ? { day: needs.known_day, reason: needs.late_reason ?? "" } : undefined);
  }

  const day = String(form[field]);
  const reason = gainsByDay(needs, task, day, today) ? (typed?.reason ?? needs.late_reason) : typed?.reason;
  return /^\d{4}-\d\d-\d\d$/.test(day) ? earlierDayToSend(needs, { day, reason: reason ?? "" }, today) : undefined;
}

/** Whether a day meets a deadline that has passed, so that its answer counts as 事后补录. The server has the last word. */
export function isBackfill(task: Deadlines | undefined, day: Day, today: Day): boolean {
  const lastDays = [task?.day, task?.missed?.day, task?.overdue?.counts ? task.overdue.day : undefined];
  return lastDays.some((last) => last && day <= last && last < today);
}

/** Whether only its earlier day makes a step timely or possible. */
export function gainsByDay(needs: Needs, task: Deadlines | undefined, day: Day, today: Day): boolean {
  return Boolean(needs.earlier_only) || isBackfill(task, day, today);
}

/** Returns what the user should know about an earlier day before sending it. */
export function notesOnDay(needs: Needs, task: Deadlines | undefined, day: Day, today: Day): string[] {
  const notes = [];
  const reached = needs.before_task?.reached_day;
  if (reached && day < reached) {
    notes.push(`所填日期早于办件到达本环节的日期（${shortDay(reached)}），请核对。`);
  }
  if (needs.earlier_only) {
    notes.push("本环节已过最迟办理日期，所填日期须经上级确认。");
  } else if (isBackfill(task, day, today)) {
    notes.push("登记时已过期限，本环节记为事后补录并抄送上级，不计为超期。");
  }
  return notes;
}

/** Returns the typed day with its reason, if it is an earlier one that the answer can have. */
export function earlierDayToSend(needs: Needs, typed: Happened | undefined, today: Day): Happened | undefined {
  const first = firstDay(needs);
  return first && typed && typed.day >= first && typed.day < today ? typed : undefined;
}

/** Returns the day and reason to send with an answer. Today is sent only where the server asks for the day. */
export function dayToSend(needs: Needs, typed: Happened | undefined, today: Day): Happened | undefined {
  return needs.asks_day && typed?.day === today ? { day: today, reason: "" } : earlierDayToSend(needs, typed, today);
}

/** Returns what is missing or wrong in the day of an answer. */
export function missingInDay(needs: Needs, typed: Happened | undefined, today: Day): Missing[] {
  const sent = earlierDayToSend(needs, typed, today);
  if (sent) {
    const lacksReason = !sent.reason.trim() && needs.earlier_only;
    return lacksReason ? [{ field: "happened-reason", text: "请写明未及时登记的原因" }] : [];
  }

  const first = firstDay(needs);
  if (needs.asks_day && !typed?.day) {
    return [{ field: "happened-day", text: "请填写实际办理日期" }];
  }
  const isToday = !typed?.day || typed.day === today;
  if (!first || (isToday && !needs.earlier_only)) {
    return [];
  }
  return [{ field: "happened-day", text: `请填写实际办理日期：须早于今日，最早 ${shortDay(first)}` }];
}
