import type { CaseDetail } from "../../api/types";
import { useEvents } from "../../components/useCase";
import { useUnitName } from "../../components/useUnitName";
import { dayOf, longDay } from "../../lib/dates";

/** A refusal on paper (拒绝回执): what was issued, by whom, with room for the seal. Nobody approves it, so it is no approval form. */
export function ReceiptSheet({ detail }: { detail: CaseDetail }) {
  const { case: c, filing, head } = detail;
  const issued = (useEvents(c.number).data ?? []).filter((e) => e.type === "receipt.issued");
  const issuer = useUnitName(c.started_at)(c.unit); // the receipt is issued at the filing, and keeps the name of that day
  const { remark } = filing.form;
  return (
    <>
      {issued.map((e) => {
        const { receipt, text } = e.data as { receipt: string; text: string };
        return (
          <main key={e.seq} className="sheet sheet-letter">
            <h1>拒绝回执</h1>
            <p className="sheet-number">
              编号 <span className="num">{receipt}</span>
            </p>
            <p className="sheet-text pre">{text}</p>
            {typeof remark === "string" && remark && <p className="sheet-text pre">说明：{remark}</p>}
            <p className="sheet-signed">
              {issuer === c.unit ? c.unit_name : issuer}居民委员会（盖章）
              <br />
              经办人 {c.initiator_name}
              <br />
              {longDay(dayOf(e.at))}
            </p>
            <footer>
              已记入办件经过第 {e.seq} 条
              {head.hash && (
                <>
                  ，末条摘要 <span className="hash num">{head.hash}</span>
                </>
              )}
            </footer>
          </main>
        );
      })}
    </>
  );
}
