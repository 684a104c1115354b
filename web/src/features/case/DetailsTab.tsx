import type { CaseDetail } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Slot } from "../../app/Slot";
import { Fold } from "../../components/Fold";
import { shortDay } from "../../lib/dates";
import { CaseObjections, lastObjectionDay, useObjections } from "../act/CaseObjections";
import { useCorrections } from "../correct/api";
import { PendingCorrection } from "../correct/PendingCorrection";
import { SimilarCases } from "../lists/SimilarCases";
import { Answers } from "./Answers";
import { FormDetails } from "./FormDetails";
import { LinkedCases } from "./LinkedCases";
import { Receipt } from "./Receipt";
import { Reports } from "./Reports";

/** The details tab of a case. It shows the submitted form, and the rest as collapsed sections. */
export function DetailsTab({ detail, unfolded }: { detail: CaseDetail; unfolded: boolean }) {
  return (
    <div className="case-details">
      <SimilarCases detail={detail} />
      {detail.case.correction && <Correction detail={detail} />}
      <FormDetails detail={detail} unfolded={unfolded} />
      <Receipt detail={detail} />
      <Answers detail={detail} />
      <Reports detail={detail} />
      <Objections detail={detail} />
      <Slot name="casePanels" props={{ detail }} />
      <LinkedCases detail={detail} />
    </div>
  );
}

/** Shows the correction that awaits confirmation. A long one is collapsed. */
function Correction({ detail }: CaseProps) {
  const { number, correction } = detail.case;
  const pending = useCorrections(number).data?.pending;
  const changes = pending?.changes ?? [];
  const waiting = pending?.keeps_waiting ? `。正在等待确认结果：${pending.keeps_waiting.join("；")}` : "";
  const isLong = changes.length > 4 || changes.some((c) => c.was.length + c.now.length > 200);
  const whole = <PendingCorrection detail={detail} />;
  return isLong ? (
    <Fold title="待确认的更正" summary={`更正${correction?.titles.join("、")}，共 ${changes.length} 处${waiting}`}>
      {whole}
    </Fold>
  ) : (
    whole
  );
}

/** Shows and counts the objections to the public notices of a procedure that a district has designed itself. */
function Objections({ detail }: CaseProps) {
  const lastDay = lastObjectionDay(detail);
  const found = useObjections(detail.case.number, Boolean(lastDay)).data;
  const items = found?.items ?? [];
  if (items.length === 0 && !found?.notice) {
    return null;
  }
  const counts = [
    items.length > 0 ? `${items.length} 条` : "暂无",
    items.some((o) => !o.answered) && `${items.filter((o) => !o.answered).length} 条未答复`,
    items.some((o) => o.upheld) && `${items.filter((o) => o.upheld).length} 条成立`,
    found?.notice && `异议受理截至${shortDay(lastDay)}`,
  ];
  return (
    <Fold title="公示异议" summary={counts.filter(Boolean).join("，")}>
      <CaseObjections detail={detail} />
    </Fold>
  );
}
