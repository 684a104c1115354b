import { Button } from "antd";
import { useEffect, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { InputField } from "../../components/InputField";
import { addDays, daysBetween, longDay } from "../../lib/dates";
import { chooseDays, usePollWrite } from "./api";

type Days = NonNullable<Board["days"]>;

type Period = Pick<Days, "first" | "last">;

/** The numbers of voting days that one click chooses. */
const usualLengths = [7, 15, 30];

/** Returns the period of a number of days, of which the first counts. */
function periodOf(first: string, length: number): Period {
  return { first, last: addDays(first, length - 1) };
}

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

  const length = first && last ? daysBetween(first, last) + 1 : undefined;
  return (
    <section className="stack" aria-label="表决日期">
      <p>
        <strong>
          表决日期：{longDay(days.first)}至{longDay(days.last)}，共 {daysBetween(days.first, days.last) + 1} 日
        </strong>
      </p>
      <div className="row">
        {usualLengths.map((n) => (
          <Button
            key={n}
            type={n === length ? "primary" : "default"}
            aria-pressed={n === length}
            onClick={() => setTyped(periodOf(first || days.first, n))}
          >
            表决 {n} 日
          </Button>
        ))}
      </div>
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
      <p className="muted">最早{longDay(days.earliest)}开始。本地规定或议事规则对天数有要求的，从其规定。</p>
      {days.freeze_from && (
        <p className="muted">
          {longDay(days.freeze_from)}起可确定清册、打印通知信。{longDay(addDays(days.first, -1))}
          结束时仍未确定清册的，表决推迟。
        </p>
      )}
    </section>
  );
}
