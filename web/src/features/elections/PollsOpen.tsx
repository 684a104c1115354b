import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { api, data, once } from "../../api/client";
import { useClock } from "../../app/now";
import { moment } from "../../lib/dates";

/** Says when counting can begin. In a demonstration it offers to move the clock there. */
export function PollsOpen({ closes }: { closes: string }) {
  const virtual = useClock().data?.virtual;
  const client = useQueryClient();
  const jump = useMutation({
    mutationFn: () => data(api.POST("/api/v1/clock/jump", { params: { header: once() }, body: { to: closes } })),
    onSettled: () => client.invalidateQueries(),
  });
  return (
    <Alert
      type="info"
      showIcon
      title={`投票于 ${moment(closes)} 结束`}
      description={
        <div className="stack">
          <p>投票结束后，各票箱集中当众开箱，此后方可录入计票单。</p>
          {virtual && (
            <div>
              <Button loading={jump.isPending} onClick={() => jump.mutate()}>
                演示：快进到投票结束
              </Button>
            </div>
          )}
        </div>
      }
    />
  );
}
