import { useCallback, useEffect, useMemo, useState } from "react";
import type { FormData } from "../api/types";
import {
  afterCheck,
  afterEdit,
  type Blank,
  onAnotherDay,
  type Proposals,
  shownForm,
  type Typing,
  withOutdated,
} from "./typing";

interface Options extends Blank {
  /** Names what the form is about. For another subject it starts anew. */
  subject: string;
  /** Proposed days hold for one day: today, or the earlier day of a step that is entered late. */
  today: string;
  start: () => Typing;
}

/** The state of a form that the server checks and proposes values for. `given` and `defaults` must be memoised. */
export function useTyping({ subject, today, start, given, defaults }: Options) {
  const [state, setState] = useState(() => ({ subject, today, typing: start() }));
  let { typing } = state;
  if (state.subject !== subject || state.today !== today) {
    typing = state.subject === subject ? onAnotherDay(typing) : start();
    setState({ subject, today, typing });
  }

  const update = useCallback((change: (now: Typing) => Typing) => {
    setState((old) => {
      const next = change(old.typing);
      return next === old.typing ? old : { ...old, typing: next };
    });
  }, []);

  const form = useMemo(() => shownForm(typing, { given, defaults }), [typing, given, defaults]);
  const setForm = useCallback(
    (next: FormData | ((shown: FormData) => FormData)) => {
      const blank = { given, defaults };
      update((now) => afterEdit(now, blank, typeof next === "function" ? next(shownForm(now, blank)) : next));
    },
    [update, given, defaults],
  );
  return { typing, form, setForm, update };
}

interface Check {
  data?: { proposed?: Proposals; outdated?: string[] };
  isPlaceholderData: boolean;
}

/**
 * Shows the proposals of a check, and returns whether this render still lacks them. The key of the check's query must
 * contain the form's subject and today.
 */
export function useProposals({ typing, update }: ReturnType<typeof useTyping>, check: Check) {
  const answer = check.isPlaceholderData ? undefined : check.data;
  const checked = (now: Typing) => afterCheck(withOutdated(now, answer?.outdated ?? []), answer?.proposed ?? {});
  const isBehind = Boolean(answer) && checked(typing) !== typing;
  useEffect(() => {
    if (isBehind) {
      update(checked);
    }
  });
  return isBehind;
}
