import { Button } from "antd";
import { lazy, Suspense, useState } from "react";
import { useSearchParams } from "react-router";
import type { CaseDetail } from "../../api/types";
import { Clocks } from "./Clocks";
import { Days } from "./Days";
import { TimeBars } from "./TimeBars";

const CaseForecast = lazy(() => import("../forecast/CaseForecast"));

/** Offers the days, the deadlines and the forecast of the whole case. `?tab=` names the one that is open at first. */
export function CaseTimes({ detail }: { detail: CaseDetail }) {
  const [search] = useSearchParams();
  const [opened, setOpened] = useState(search.get("tab"));
  const { number, closed_at } = detail.case;
  const parts = [
    { key: "days", label: "全部日程", exists: detail.procedure.planned, content: <Days number={number} /> },
    {
      key: "deadlines",
      label: "全部期限",
      exists: detail.deadlines.length > 0,
      content: (
        <>
          <TimeBars of={detail.deadlines} />
          <Clocks number={number} of={detail.deadlines} />
        </>
      ),
    },
    { key: "forecast", label: "试算", exists: !closed_at, content: <CaseForecast number={number} /> },
  ].filter((part) => part.exists);
  const open = parts.find((part) => part.key === opened);
  return (
    <>
      <div className="flow-links">
        {parts.map(({ key, label }) => (
          <Button
            key={key}
            type="link"
            size="small"
            aria-expanded={key === opened}
            onClick={() => setOpened(key === opened ? null : key)}
          >
            {label}
          </Button>
        ))}
      </div>
      {open && (
        <section className="flow-part" aria-label={open.label}>
          <Suspense>{open.content}</Suspense>
        </section>
      )}
    </>
  );
}
