import { Button } from "antd";
import { Link } from "react-router";
import { useProcedure, useProcedures } from "../../api/procedures";
import type { CaseProps } from "../../app/feature";
import { useCase } from "../../components/useCase";
import { canStartAgain, formToStartAgain } from "./again";
import { useBoard } from "./api";

/** The button that opens the launch form with the values of a vote that has ended without passing. */
export default function StartAgain({ detail: { case: c, filing } }: CaseProps) {
  const outcome = useBoard(c.number).data?.outcome.code;
  const card = useProcedures().data?.find(({ kind }) => kind === c.kind);
  const filesForUnit = Boolean(card?.may_start && card.posts?.some((post) => post.unit === c.unit));
  const isOffered = filesForUnit && outcome !== undefined && canStartAgain(c, outcome);
  const procedure = useProcedure(c.kind, isOffered).data;
  if (!isOffered || !procedure) {
    return null;
  }
  return (
    <Link to={`/launch/${c.kind}`} state={{ referred: formToStartAgain(procedure, filing.form) }}>
      <Button type="primary" tabIndex={-1} title="按本次表决的内容填写新的申请，清册可在核定清册时沿用">
        重新发起
      </Button>
    </Link>
  );
}

/** The same button for the board, which has not loaded the case. */
export function StartAgainOf({ number }: { number: string }) {
  const detail = useCase(number).data;
  return detail ? <StartAgain detail={detail} /> : null;
}
