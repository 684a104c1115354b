import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Briefing } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { compact } from "../../lib/filters";
import { AlteredCases } from "./AlteredCases";
import { WarnedPayments } from "./WarnedPayments";

/** The payments made despite a warning in a period and, for auditors, the changes after the fact. It is folded. */
export function Irregularities({ days, area }: { days: Briefing["period"]["days"]; area?: string }) {
  const [isOpen, setOpen] = useState(false);
  const query = { ...days, ...compact({ unit: area }) };
  const report = useQuery({
    queryKey: keys.performance(query),
    queryFn: () => data(api.GET("/api/v1/reports/performance", { params: { query } })),
    enabled: isOpen,
  });

  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>事后改动和付款疑点</summary>
      {isOpen && (
        <Loaded query={report} rows={1}>
          {(of) => (
            <>
              {of.shows_altered ? <AlteredCases of={of} /> : <p className="muted">事后改动只向审计和督查显示。</p>}
              {of.warned_payments ? <WarnedPayments of={of.warned_payments} /> : <p>本期没有有疑点的付款。</p>}
            </>
          )}
        </Loaded>
      )}
    </details>
  );
}
