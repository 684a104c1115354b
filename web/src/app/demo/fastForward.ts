import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { useRef } from "react";
import { api, data, once } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { addDays, clockTime, type Day, dayOf } from "../../lib/dates";
import { type Jump, noteKey } from "./note";

// Moves the virtual clock of a demonstration forward, so that users can see deadlines pass without waiting.

/** The morning of a day, just after its reminders have been sent. */
export function morningOf(day: Day): string {
  return `${day}T09:05:00+08:00`;
}

/** The first day whose morning is still to come. */
export function nextMorningDay(now: string | Date): Day {
  const today = dayOf(now);
  return new Date(morningOf(today)) > new Date(now) ? today : addDays(today, 1);
}

/** The moments at which the clock stops on its way: every morning, so that what happens on a day is recorded on that day. */
export function stopsUntil(now: string, target: string): string[] {
  const stops = [];
  for (let day = nextMorningDay(now); new Date(morningOf(day)) < new Date(target); day = addDays(day, 1)) {
    stops.push(morningOf(day));
  }
  return [...stops, target];
}

/** Where the clock stops for a deadline. One that passes at midnight is met on the next morning, when people are at work. */
export function stopFor(deadline: string): string {
  return clockTime(deadline) === "00:00" ? morningOf(dayOf(deadline)) : deadline;
}

/** How long the cases get to act on each stop, in milliseconds. */
const pause = 300;

async function jump(to: string): Promise<void> {
  try {
    await data(api.POST("/api/v1/clock/jump", { params: { header: once() }, body: { to } }));
  } catch (error) {
    if (error instanceof ApiError && error.code === "clock.past") {
      return; // a colleague has moved the clock further
    }
    throw error;
  }
  await new Promise((resolve) => setTimeout(resolve, pause));
}

/** Moves the virtual clock day by day to a moment, or without one to the next deadline. It can be stopped on the way. */
export function useFastForward() {
  const client = useQueryClient();
  const { message } = App.useApp();
  const stopped = useRef(false);
  const run = useMutation({
    mutationFn: async (until?: string): Promise<Jump> => {
      stopped.current = false;
      client.setQueryData(noteKey, null);
      const clock = await data(api.GET("/api/v1/clock"));
      const feed = await data(api.GET("/api/v1/events", { params: { query: { after: "now" } } }));
      const target = until ?? (clock.next && stopFor(clock.next.at));
      for (const stop of target ? stopsUntil(clock.now, target) : []) {
        if (stopped.current) {
          break;
        }
        await jump(stop);
        await client.invalidateQueries({ queryKey: keys.clock });
      }

      const after = await data(api.GET("/api/v1/clock"));
      return { from: clock.now, to: after.now, position: Number(feed.next) };
    },
    onSuccess: (jump) => void client.setQueryData(noteKey, jump),
    onError: (error) => void message.warning(errorMessage(error)),
    onSettled: () => client.invalidateQueries(),
  });
  const stop = () => {
    stopped.current = true;
  };
  return { start: run.mutate, running: run.isPending, stop };
}
