import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App, Checkbox } from "antd";
import { useState } from "react";
import { once } from "../../api/client";
import type { ActionOffer, CaseDetail, Finding, Task } from "../../api/types";
import { refresh } from "../../app/live";
import { useMe } from "../../app/session";
import { sendAction } from "../../components/useAct";
import { readCase } from "../../components/useCase";
import { useCaseGraph } from "../flow/api";
import { findApproval, planSignatures, postsIn, type Signature } from "./adjacent";
import { awaitChild, type ChildForm, findChildAnswer, planChildSignatures } from "./childTask";
import { type Requests, signInTurn, signOnward } from "./signOnward";

const requestsOf = (number: string, opinion: string): Requests => ({
  readCase: () => readCase(number),
  send: (offer) => sendAction(number, offer, { opinion }, once(), () => undefined),
});

/** Sends the approvals in `plan` in the child case that the task `first` of `parent` has just opened. */
async function signInChild(plan: Signature[], parent: CaseDetail, first: Task, shown: Finding[], opinion: string) {
  const child = await awaitChild(parent, readCase).catch(() => undefined);
  const { send } = requestsOf(child?.case.number ?? "", opinion);
  return signInTurn(plan, first, async (s) => findChildAnswer(s, child, shown), send);
}

/**
 * Lets a user who is also responsible for the next stages approve them together with the answer `offer` to a task. Each
 * such approval is called a signature. Without an `offer` there are none.
 */
export function useSignatures(
  detail: CaseDetail,
  task: Task | undefined,
  offer: ActionOffer | undefined,
  form?: ChildForm,
) {
  const me = useMe();
  const client = useQueryClient();
  const { message } = App.useApp();
  const { number } = detail.case;
  // The filer's leader can be asked again, whatever his post.
  const mayHoldAnother =
    me.posts.length > 0 &&
    detail.procedure.stages.some((s) => (s.name === task?.stage ? s.seat.leader : postsIn(s.seat.role, me).length > 0));
  const needsGraph = !detail.abridged || Boolean(offer); // that of a long case is slow, so it waits for an answer
  const graph = useCaseGraph(number, Boolean(task) && mayHoldAnother && needsGraph);
  const [isWanted, setWanted] = useState(true);
  const child = form && offer?.needs.opens ? form : undefined;
  const inCase = offer && mayHoldAnother ? planSignatures(detail, offer, me, graph.data) : [];
  const plan = child && task ? planChildSignatures(task, child.procedure, me) : inCase;
  const sign = (first: Task, opinion: string) =>
    child
      ? signInChild(plan, detail, first, child.findings, opinion)
      : signOnward(plan, detail, first, requestsOf(number, opinion));
  const awaitsGraph = graph.isLoading && graph.failureCount === 0;
  const signing = useMutation({
    mutationFn: async (run: () => ReturnType<typeof sign>) => {
      const { signed, stopped } = await run();
      const done = `已办理：${signed.join("、")}`;
      refresh(client, [number]);
      if (stopped) {
        message.open({ type: "warning", content: `${done}。${stopped}`, duration: 10 });
      } else {
        message.success(done);
      }
    },
  });
  return {
    /** How many further answers the button gives. */
    count: isWanted ? plan.length : 0,
    /** The button's words, if it gives any. */
    label: child ? `发起，一并签署「${plan[0]?.title}」` : `同意，一并签署 ${plan.length + 1} 个环节`,
    /** It is not known yet which stages follow, so an approval would now be given alone. */
    isPlanning: awaitsGraph && Boolean(offer && findApproval(detail, [offer])),
    isPending: signing.isPending,
    /** Gives them, after the task's own answer has been accepted, and tells the user what came of it. */
    send: (opinion: string) => task && signing.mutateAsync(() => sign(task, opinion)),
    choice: plan.length > 0 && (
      <div className="act-adjacent">
        <Checkbox checked={isWanted} onChange={(e) => setWanted(e.target.checked)}>
          以下环节均由您办理，一并签署
        </Checkbox>
        <ul>
          <li>
            {task?.title}：以「{task?.holder.unit_name} · {task?.holder.role_name}」的名义答复「{offer?.label}」
          </li>
          {plan.map((s) => (
            <li key={s.stage}>
              {s.title}：以「{s.post.unit_name} · {s.post.role_name}」的名义答复「{s.label}」
            </li>
          ))}
        </ul>
        <p className="muted">各环节分别记入办理记录，均附您填写的意见。</p>
      </div>
    ),
  };
}
