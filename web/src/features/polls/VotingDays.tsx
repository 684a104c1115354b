import { useEffect, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { InputField } from "../../components/InputField";
import { longDay } from "../../lib/dates";
import { chooseDays, usePollWrite } from "./api";

type Days = NonNullable<Board["days"]>;

/** Shows the voting days that the notice is going to name, and lets the organiser choose others. Each change is saved. */
export function VotingDays({ number, days }: { number: string; days: Days }) {
  const [first, setFirst] = useState(days.first);
  const [last, setLast] = useState(days.last);
  const save = usePollWrite(number, (chosen: Pick<Days, "first" | "last">) => chooseDays(number, chosen));
  const sent = save.variables ?? days;
  const unsent = Boolean(first && last) && (first !== sent.first || last !== sent.last);
  const { mutate, isPending } = save;
  useEffect(() => {
    if (unsent && !isPending) {
      mutate({ first, last });
    }
  }, [unsent, isPending, mutate, first, last]);
  return (
    <details>
      <summary>
        表决日期：{longDay(days.first)}至{longDay(days.last)}（可以改）
      </summary>
      <div className="stack details-body">
        <p className="muted">最早{longDay(days.earliest)}开始。本地规定或者议事规则对天数有要求的，从其规定。</p>
        <InputField label="第一天" type="date" min={days.earliest} value={first} onChange={setFirst} />
        <InputField label="最后一天" type="date" min={first} value={last} onChange={setLast} />
        {save.error && <p role="alert">{errorMessage(save.error)}公告仍用上面的日期。</p>}
      </div>
    </details>
  );
}
