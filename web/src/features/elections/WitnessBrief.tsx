import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Checkbox } from "antd";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { ElectionBallot } from "../../api/types";
import type { SlotProps } from "../../app/feature";
import { useElection } from "./api";
import "./elections.css";

/** Lets the witness of an election count choose the polling stations that must be recounted. */
export default function WitnessBrief({ detail }: SlotProps["answerBrief"]) {
  const ballot = useElection(detail.case.number).data?.ballots.at(-1);
  const hasChoice = ballot?.result && ballot.sheets.filter((s) => !s.entered_on).length > 1;
  return hasChoice && <RecountChoice number={detail.case.number} ballot={ballot} />;
}

function RecountChoice({ number, ballot }: { number: string; ballot: ElectionBallot }) {
  const client = useQueryClient();
  const choose = useMutation({
    mutationFn: (stations: string[]) =>
      data(
        api.PUT("/api/v1/elections/{number}/ballots/{ballot}/recount", {
          params: { path: { number, ballot: ballot.n }, header: once() },
          body: { stations },
        }),
      ),
    scope: { id: `recount ${number}` }, // one after the other, so that the last choice holds
    onSettled: () => client.invalidateQueries({ queryKey: keys.election(number) }),
  });
  const stored = ballot.recount?.stations ?? [];
  return (
    <fieldset className="stack">
      <legend>需重新清点的投票站</legend>
      <Checkbox.Group
        options={ballot.sheets.filter((s) => s.state !== "void" && !s.entered_on).map((s) => s.station)}
        value={choose.isPending ? choose.variables : stored}
        onChange={(stations) => choose.mutate(stations)}
      />
      <p className="muted" role="status">
        {stored.length > 0 ? `仅重新录入${stored.join("、")}，其余计票单保留。` : "未勾选时，全部投票站均重新录入。"}
      </p>
      {choose.error && <Alert type="error" showIcon title={errorMessage(choose.error)} />}
    </fieldset>
  );
}
