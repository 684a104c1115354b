import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { api, data } from "../api/client";
import { ApiError } from "../api/errors";
import { keys } from "../api/keys";
import { dayOf, setCurrentYear } from "../lib/dates";
import { useMe } from "./session";

/** Loads the platform's clock, which is virtual in a demonstration. There is none in production. */
export function useClock() {
  const me = useMe();
  return useQuery({
    queryKey: keys.clock,
    enabled: me.demo,
    refetchInterval: 10_000,
    queryFn: async () => {
      try {
        const clock = await data(api.GET("/api/v1/clock"));
        return { ...clock, asked: Date.now() };
      } catch (error) {
        if (error instanceof ApiError && error.status === 404) {
          return null;
        }
        throw error;
      }
    },
  });
}

/** The platform's current time. The browser's clock may be wrong, and a demonstration's time is virtual. */
export function useNow(): Date {
  const me = useMe();
  const clock = useClock().data;
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = window.setInterval(() => tick((n) => n + 1), 15_000);
    return () => window.clearInterval(timer);
  }, []);

  // The session says what time it was when it was read, which in a tab that stays open may be yesterday.
  const [mounted] = useState(Date.now);
  const read = useQueryClient().getQueryState(keys.me)?.dataUpdatedAt || mounted;
  const drift = Date.parse(me.now) - read;
  const now = clock
    ? new Date(Date.parse(clock.now) + (Date.now() - clock.asked) * Math.max(clock.speed, 1))
    : new Date(Date.now() + drift);
  setCurrentYear(dayOf(now));
  return now;
}

export function useToday(): string {
  return dayOf(useNow());
}

export function useCalendars() {
  return useQuery({
    queryKey: keys.calendars,
    queryFn: () => data(api.GET("/api/v1/calendars")),
    staleTime: 30 * 60_000,
  });
}
