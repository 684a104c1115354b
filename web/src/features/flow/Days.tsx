import { DayLine } from "../../components/DayLine";
import { FindingsAlert } from "../../components/FindingsAlert";
import { Loaded } from "../../components/Loaded";
import { useDays } from "./api";

/** Shows the planned dates of a case from first to last, and warns of those that break a legal rule. */
export function Days({ number }: { number: string }) {
  return (
    <Loaded query={useDays(number)} rows={10}>
      {({ line, findings }) => {
        const against = findings.filter((f) => f.level === "block");
        return (
          <div className="stack">
            {against.length > 0 && <FindingsAlert title="部分日期不符合规定" findings={against} />}
            <DayLine line={line} />
          </div>
        );
      }}
    </Loaded>
  );
}
