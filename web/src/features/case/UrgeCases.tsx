import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App, Button } from "antd";
import { once } from "../../api/client";
import { refresh } from "../../app/live";
import { sendAction } from "../../components/useAct";
import { readCase } from "../../components/useCase";
import { urgeAll } from "./urgeAll";

/** One button that reminds everybody whom some cases are waiting for. */
export function UrgeCases({ cases }: { cases: { number: string }[] }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const numbers = cases.map((c) => c.number);
  const urge = useMutation({
    mutationFn: () =>
      urgeAll(numbers, readCase, (number, offer) => sendAction(number, offer, { all: true }, once(), () => undefined)),
    onSuccess: ({ done, refusals }) => {
      refresh(client, numbers);
      if (refusals.length === 0) {
        message.success(`已催办 ${done} 件`);
      } else {
        message.warning(
          `${done > 0 ? `已催办 ${done} 件，另有 ` : ""}${refusals.length} 件未能催办，例如：${refusals[0]}`,
          8,
        );
      }
    },
  });
  if (numbers.length === 0) {
    return null;
  }
  return (
    <Button size="small" loading={urge.isPending} onClick={() => urge.mutate()}>
      批量催办（{numbers.length} 件）
    </Button>
  );
}
