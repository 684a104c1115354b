import { useEffect, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { InputField } from "../../components/InputField";
import { longDay } from "../../lib/dates";
import { chooseDays, usePollWrite } from "./api";

type Days = NonNullable<Board["days"]>;

type Period = Pick<Days, "first" | "last">;

/** Shows the voting days that the notice is going to name, and lets the organiser choose others. Each change is saved. */
export function VotingDays({ number, days }: { number: string; days: Days }) {
  // Only what was typed is held here. The days that the server proposes move at midnight.
  const [typed, setTyped] = useState<Period>();
  const { first, last } = typed ?? days;
  const save = usePollWrite(number, (chosen: Period) => chooseDays(number, chosen));

  const unsent = first && last && typed !== save.variables ? typed : undefined;
  const { mutate, isPending } = save;
  useEffect(() => {
    if (unsent && !isPending) {
      mutate(unsent, { onSuccess: () => setTyped((now) => (now === unsent ? undefined : now)) });
    }
  }, [unsent, isPending, mutate]);

  return (
    <details>
      <summary>
        表决日期：{longDay(days.first)}至{longDay(days.last)}（可修改）
      </summary>
      <div className="stack details-body">
        <p className="muted">最早{longDay(days.earliest)}开始。本地规定或议事规则对天数有要求的，从其规定。</p>
        <InputField
          label="开始日期"
          type="date"
          min={days.earliest}
          value={first}
          onChange={(day) => setTyped({ first: day, last })}
        />
        <InputField
          label="截止日期"
          type="date"
          min={first}
          value={last}
          onChange={(day) => setTyped({ first, last: day })}
        />
        {save.error && <p role="alert">{errorMessage(save.error)}公告仍采用上述日期。</p>}
      </div>
    </details>
  );
}
