import { Button } from "antd";
import { lazy, Suspense } from "react";
import type { CaseDetail } from "../../api/types";
import { Abridged } from "../../components/Abridged";
import { Below } from "./Below";
import { Clocks } from "./Clocks";
import { Days } from "./Days";
import { TimeBars } from "./TimeBars";

const CaseForecast = lazy(() => import("../forecast/CaseForecast"));

interface Props {
  detail: CaseDetail;
  /** The key of the part that is open. */
  part?: string;
}

/** Returns the views of time that apply to a case: its planned dates, its deadlines and its forecast. */
function partsOf(detail: CaseDetail) {
  const { procedure, deadlines } = detail;
  const { number, closed_at } = detail.case;
  const clocks = (
    <>
      <Abridged detail={detail} tab="deadlines" />
      <TimeBars of={deadlines} />
      <Clocks number={number} of={deadlines} />
    </>
  );
  return [
    { key: "days", label: "全部日程", exists: procedure.planned, content: <Days number={number} /> },
    { key: "deadlines", label: "全部期限", exists: deadlines.length > 0, content: clocks },
    { key: "forecast", label: "日程推算", exists: !closed_at, content: <CaseForecast number={number} /> },
  ].filter((part) => part.exists);
}

/** The buttons that open and close the parts. */
export function TimeLinks({ detail, part, onOpen }: Props & { onOpen: (part: string | undefined) => void }) {
  return (
    <span className="flow-links">
      {partsOf(detail).map(({ key, label }) => (
        <Button
          key={key}
          type="link"
          size="small"
          aria-expanded={key === part}
          onClick={() => onOpen(key === part ? undefined : key)}
        >
          {label}
        </Button>
      ))}
    </span>
  );
}

/** Shows the part that is open: the days, the deadlines or the forecast of the whole case. */
export function CaseTimes({ detail, part }: Props) {
  const open = partsOf(detail).find(({ key }) => key === part);
  return (
    open && (
      <Below key={open.key} label={open.label}>
        <Suspense>{open.content}</Suspense>
      </Below>
    )
  );
}
