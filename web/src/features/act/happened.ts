import type { ActionOffer, CaseDetail, FormData } from "../../api/types";
import type { Happened } from "../../components/useAct";
import { type Day, shortDay } from "../../lib/dates";
import type { Missing } from "./missing";

// A step may be recorded later than it was taken. The answer then carries the real day and the reason for the delay.

type Needs = Pick<ActionOffer["needs"], "earliest_day" | "earlier_only" | "day_field">;

type Deadlines = Pick<CaseDetail["tasks"][number], "day" | "missed" | "overdue">;

/** The page shows these words, and sends them as the reason for a day in the form that nobody confirms. */
export const asInForm = "以表中填写的日期为准";

/**
 * Returns the day of an answer with its reason. A day in the form counts if it is an earlier one that the answer can
 * have, and needs a typed reason only if the superior must confirm it.
 */
export function dayOfAnswer(
  needs: Needs | undefined,
  task: Deadlines | undefined,
  form: FormData,
  typed: Happened | undefined,
  today: Day,
): Happened | undefined {
  if (!needs?.day_field) {
    return typed;
  }

  const day = String(form[needs.day_field]);
  const reason = needsConfirmation(needs, task, day, today) ? (typed?.reason ?? "") : typed?.reason.trim() || asInForm;
  return /^\d{4}-\d\d-\d\d$/.test(day) ? earlierDayToSend(needs, { day, reason }, today) : undefined;
}

/** Whether the superior must confirm a day, because it meets a deadline that has passed. The server has the last word. */
export function needsConfirmation(needs: Needs, task: Deadlines | undefined, day: Day, today: Day): boolean {
  const lastDays = [task?.day, task?.missed?.day, task?.overdue?.counts ? task.overdue.day : undefined];
  return Boolean(needs.earlier_only) || lastDays.some((last) => last && day <= last && last < today);
}

/** Returns the day and reason to send with an answer; undefined unless the day is an earlier one that the answer can have. */
export function earlierDayToSend(
  { earliest_day }: Needs,
  typed: Happened | undefined,
  today: Day,
): Happened | undefined {
  return earliest_day && typed && typed.day >= earliest_day && typed.day < today ? typed : undefined;
}

/** Returns what is missing or wrong in the day of an answer. */
export function missingInDay(needs: Needs, typed: Happened | undefined, today: Day): Missing[] {
  const sent = earlierDayToSend(needs, typed, today);
  if (sent) {
    return sent.reason.trim() ? [] : [{ field: "happened-reason", text: "请写明未及时登记的原因" }];
  }
  const isToday = !typed?.day || typed.day === today;
  if (!needs.earliest_day || (isToday && !needs.earlier_only)) {
    return [];
  }
  return [{ field: "happened-day", text: `请填写实际办理日期：须早于今日，最早 ${shortDay(needs.earliest_day)}` }];
}
