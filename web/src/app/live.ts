import { type QueryClient, useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { keys } from "../api/keys";
import type { Counts } from "../api/types";
import { withBase } from "../lib/base";
import { keepOpen, reloadPace, whileVisible } from "./stream";

const pollEvery = 20_000;

/** Subscribes to the server's change stream and reloads in batches. While the stream is down, it polls. */
export function useLive(enabled: boolean): void {
  const client = useQueryClient();
  useEffect(() => {
    if (!enabled) {
      return;
    }
    const cases = new Set<string>();
    const delay = reloadPace();
    let timer: number | undefined;
    let polling: number | undefined;

    const flush = () => {
      timer = undefined;
      refresh(client, [...cases]);
      cases.clear();
    };
    const later = () => {
      timer ??= window.setTimeout(flush, delay());
    };

    const open = () => {
      const source = new EventSource(withBase("/api/v1/stream"));
      source.addEventListener("change", (event) => {
        const change = parse(event);
        if (change?.case) {
          cases.add(change.case);
        }
        later();
      });
      source.addEventListener("counts", later);
      source.addEventListener("resync", () => refresh(client, []));
      source.addEventListener("incidents", () => client.invalidateQueries({ queryKey: keys.incidents() }));
      source.addEventListener("clock", () => {
        client.invalidateQueries({ queryKey: keys.clock });
        later();
      });
      return source;
    };
    const end = whileVisible(document, (wasHidden) =>
      keepOpen(open, {
        up: (again) => {
          window.clearInterval(polling);
          polling = undefined;
          if (again || wasHidden) {
            refresh(client, []);
          }
        },
        down: () => {
          polling ??= window.setInterval(() => refresh(client, []), pollEvery);
        },
      }),
    );
    // A write that ends a duty is often no event of a case, so the stream does not report it.
    const unsubscribe = client.getMutationCache().subscribe((event) => {
      const hasDuties = client.getQueryData<Counts>(keys.counts)?.duties;
      if (hasDuties && event.type === "updated" && event.action.type === "success") {
        client.invalidateQueries({ queryKey: keys.counts });
      }
    });
    return () => {
      unsubscribe();
      end();
      window.clearTimeout(timer);
      window.clearInterval(polling);
    };
  }, [client, enabled]);
}

function parse(event: MessageEvent): { case?: string } | undefined {
  try {
    return JSON.parse(event.data);
  } catch {
    return undefined;
  }
}

/** Invalidates the queries that a change of the given cases may affect. An empty list means all cases. */
export function refresh(client: QueryClient, cases: string[]): void {
  for (const queryKey of [
    keys.counts,
    keys.tasks(),
    keys.copies(),
    keys.cases(),
    keys.polls(),
    keys.elections(),
    keys.lists(),
    keys.notices(),
    keys.registers(),
    keys.messages(),
    keys.feedback(),
  ]) {
    client.invalidateQueries({ queryKey });
  }
  if (cases.length === 0) {
    client.invalidateQueries({ queryKey: keys.clock }); // no case moves it, and all that shows a time is drawn anew with it
    client.invalidateQueries({ queryKey: ["case"] });
    client.invalidateQueries({ queryKey: ["poll"] });
    client.invalidateQueries({ queryKey: keys.incidents() });
  }
  for (const number of cases) {
    client.invalidateQueries({ queryKey: keys.case(number) });
    client.invalidateQueries({ queryKey: keys.poll(number) });
  }
}
