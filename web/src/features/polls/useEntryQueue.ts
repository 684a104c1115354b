import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { useEffect, useRef, useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { useMe } from "../../app/session";
import { choiceLabels } from "../../lib/votes";
import type { Paper } from "./paperEntry";
import { type RefusalNote, refusalNotes } from "./refusalNotes";

export interface EntryFeedback {
  text: string;
  good: boolean;
}

/** A ballot that the server has refused, or that may not have reached it. */
export interface Refusal extends RefusalNote {
  /** It is lost when the page is left or loaded again. */
  paper?: Paper;
  /** The voter has a ballot already. */
  hasVoted?: boolean;
}

const linesShown = 6;

const unknownOutcome = "录入结果未知";

/** What is shown of a ballot if the page is loaded again before the server has answered. */
function noteOfUnanswered(voter: string): RefusalNote {
  return { voter, outcome: unknownOutcome, why: "离开或刷新页面时，该表决票尚未提交完成。" };
}

function refusalOf(paper: Paper, error: unknown): Refusal {
  const failure = error instanceof ApiError ? error : undefined;
  return {
    paper,
    voter: paper.owner,
    outcome: failure?.unknown ? unknownOutcome : "录入失败",
    why: errorMessage(error),
    hasVoted: failure?.code === "poll.voted",
  };
}

export function refusalTitle({ voter, paper, outcome }: Refusal): string {
  const choice = paper?.choice ? `（${choiceLabels[paper.choice]}）` : "";
  return `${voter} 号${choice}${outcome}`;
}

/**
 * Sends ballots in the order in which they were entered, while the clerk types the next one. A refused ballot is kept
 * until she dismisses it or enters that voter again.
 */
export function useEntryQueue(poll: string, form: string, onRefused: (paper: Paper) => void) {
  const client = useQueryClient();
  const { notification } = App.useApp();
  const [waiting, setWaiting] = useState(0);
  const [said, setSaid] = useState<(EntryFeedback & { id: string })[]>([]);
  const notes = refusalNotes(useMe().user.id, poll, form);
  const [refusals, setRefusals] = useState<Refusal[]>(notes.read);
  const queue = useRef(Promise.resolve());
  const unanswered = useRef(new Set<Paper>());
  const write = useMutation({ mutationFn: (send: () => Promise<EntryFeedback>) => send() });

  // It is undefined once the form has been left.
  const tellForm = useRef<typeof onRefused>(undefined);
  useEffect(() => {
    tellForm.current = onRefused;
    return () => {
      tellForm.current = undefined;
    };
  });

  const isSending = waiting > 0;
  useEffect(() => {
    if (!isSending) {
      return;
    }
    const stay = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener("beforeunload", stay);
    return () => window.removeEventListener("beforeunload", stay);
  }, [isSending]);

  const forgetNote = (voter: string) => {
    const isQueued = [...unanswered.current].some((paper) => paper.owner === voter);
    if (isQueued) {
      notes.keep(noteOfUnanswered(voter));
    } else {
      notes.forget(voter);
    }
  };

  const dismiss = (voter: string) => {
    forgetNote(voter);
    setRefusals((old) => old.filter((refusal) => refusal.voter !== voter));
  };

  const refuse = (paper: Paper, error: unknown) => {
    const refusal = refusalOf(paper, error);
    notes.keep(refusal);
    if (!tellForm.current) {
      notification.warning({ title: refusalTitle(refusal), description: refusal.why, duration: 0 });
      return;
    }

    setRefusals((old) => [refusal, ...old]);
    tellForm.current(paper);
  };

  const add = (paper: Paper, send: () => Promise<EntryFeedback>) => {
    unanswered.current.add(paper);
    notes.keep(noteOfUnanswered(paper.owner));
    setWaiting((count) => count + 1);

    const turn: Promise<void> = queue.current.then(async () => {
      dismiss(paper.owner);
      try {
        const feedback = await write.mutateAsync(send).finally(() => unanswered.current.delete(paper));
        forgetNote(paper.owner);
        setSaid((old) => [{ id: paper.id, ...feedback }, ...old].slice(0, linesShown));
      } catch (error) {
        refuse(paper, error);
      }

      setWaiting((count) => count - 1);
      const isLast = queue.current === turn;
      if (isLast) {
        void client.invalidateQueries({ queryKey: keys.poll(poll) });
      }
    });
    queue.current = turn;
  };
  return { add, dismiss, waiting, isOffline: write.isPaused, said, refusals };
}
