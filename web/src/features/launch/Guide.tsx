import { useProcedures } from "../../api/procedures";
import { Pair } from "../../components/Pair";

/** What to know before filling in a procedure's form, folded. */
export function Guide({ kind }: { kind: string }) {
  const card = useProcedures().data?.find((c) => c.kind === kind);
  if (!card) {
    return null;
  }
  return (
    <details>
      <summary>办理须知</summary>
      <dl className="pairs">
        {card.summary && <Pair label="事项说明">{card.summary}</Pair>}
        {card.duration && <Pair label="办理时限">{card.duration}</Pair>}
        <Pair label="所需材料">{card.prepare.length > 0 ? card.prepare.join("、") : "无需准备"}</Pair>
        <Pair label="审批方">
          {card.who_decides_depends
            ? `${card.who_decides.join("、")}（视具体条件确定）`
            : card.who_decides.join(" → ") || "无需审批"}
        </Pair>
      </dl>
    </details>
  );
}
