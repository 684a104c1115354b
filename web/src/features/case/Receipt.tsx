import { useEvents } from "../../components/useCase";
import { longMoment } from "../../lib/dates";

/** The receipt of a refusal (拒绝回执) that is in force: a correction issues it again. */
export function Receipt({ number }: { number: string }) {
  const events = useEvents(number).data ?? [];
  const issued = events.filter((e) => e.type === "receipt.issued").slice(-1);
  if (issued.length === 0) {
    return null;
  }
  return (
    <>
      {issued.map((e) => {
        const { receipt, text } = e.data as { receipt: string; text: string };
        return (
          <section key={e.seq} className="panel receipt" aria-label="拒绝回执">
            <h2>拒绝回执</h2>
            <p className="muted num">编号 {receipt}</p>
            <p className="pre">{text}</p>
            <p className="muted">{longMoment(e.at)} 出具，当天生效，已记入经过</p>
          </section>
        );
      })}
    </>
  );
}
