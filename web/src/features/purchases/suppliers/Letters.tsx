import { Alert, App, Button } from "antd";
import { Link } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { SupplierLetter } from "../../../api/types";
import { Fold } from "../../../components/Fold";
import { Todo } from "../../../components/Todo";
import { moment } from "../../../lib/dates";
import { useLetters, useRegister } from "./api";
import "./suppliers.css";

interface Props {
  number: string;
  round?: number;
  /** Whether the list stands in the task that handles objections, where it is open and has every letter. */
  inTask?: boolean;
}

/**
 * Lists suppliers' questions and formal challenges about a purchase. Each letter is filed as a case when it arrives, or
 * else by hand in UnfiledLetters.
 */
export function Letters({ number, round, inTask = false }: Props) {
  const { data = [] } = useLetters(number);
  // On the page of the purchase, a letter that has become a case is listed among its child cases, unless there is a doubt about it.
  const letters = data.filter((l) => (round ? l.round === round : inTask || !l.case || l.notes?.length));
  if (letters.length === 0) {
    return null;
  }
  const objections = letters.filter((l) => l.objection).length;
  const questions = letters.filter((l) => !l.objection && (l.question || l.here)).length;
  const challenges = letters.length - objections - questions;
  const unfiled = letters.filter((l) => !l.here && !l.case).length;
  const counts = [
    questions > 0 && `询问 ${questions} 件`,
    objections > 0 && `异议 ${objections} 件`,
    challenges > 0 && `质疑 ${challenges} 件`,
    unfiled > 0 && `${unfiled} 件尚未登记`,
  ];
  return (
    <Fold title="供应商来函" summary={counts.filter(Boolean).join("，")} open={inTask || Boolean(round)}>
      <ul className="offers">
        {letters.map((l) => (
          <Letter key={l.id} of={l} />
        ))}
      </ul>
    </Fold>
  );
}

/** The letters that the user has yet to file as cases. */
export function UnfiledLetters({ number }: { number: string }) {
  const { message } = App.useApp();
  const register = useRegister(number);
  const { data = [] } = useLetters(number);
  const submit = (letter: string) =>
    register.mutateAsync(letter).then(
      () => message.success("已登记，期限自收到次日起算"),
      (error) => message.error(errorMessage(error)),
    );
  return data
    .filter((l) => l.may && !l.here && !l.case)
    .map((l) => (
      <Todo key={l.id} title="登记供应商来函" note={`${l.supplier}，${moment(l.at)} 收到`}>
        <Button loading={register.isPending} onClick={() => void submit(l.id)}>
          {l.question ? "登记询问" : "登记质疑"}
        </Button>
      </Todo>
    ));
}

/** Says what becomes of a letter that its case answers itself. */
function describeHandling(l: SupplierLetter): string {
  if (l.handled) {
    return "已处理，来函单位可查看处理结果。";
  }
  return l.objection ? "公示期满后，在「收到的异议和处理结果」中答复。" : "未在公示期间提出，请直接联系来函单位答复。";
}

function Letter({ of: l }: { of: SupplierLetter }) {
  return (
    <li>
      <p>
        <strong>{l.title}</strong> · {l.supplier}
      </p>
      <p className="muted">
        {moment(l.at)} 收到 · {l.contact} {l.phone}
      </p>
      <p className="pre">{l.points}</p>
      {l.notes?.map((note) => (
        <Alert key={note} type="warning" showIcon title={note} />
      ))}
      {l.here ? (
        <p className="muted">{describeHandling(l)}</p>
      ) : l.case ? (
        <p>
          办件：<Link to={`/cases/${encodeURIComponent(l.case)}`}>{l.case}</Link>
        </p>
      ) : (
        <p className="muted">尚未登记</p>
      )}
    </li>
  );
}
