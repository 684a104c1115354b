import { Alert, App, Button } from "antd";
import { Link } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { SupplierLetter } from "../../../api/types";
import { Fold } from "../../../components/Fold";
import { Todo } from "../../../components/Todo";
import { moment } from "../../../lib/dates";
import { useLetters, useRegister } from "./api";
import "./suppliers.css";

/**
 * Lists suppliers' questions and formal challenges about a purchase. Each letter is filed as a case when it arrives, or
 * else by hand in UnfiledLetters.
 */
export function Letters({ number, round }: { number: string; round?: number }) {
  const { data = [] } = useLetters(number);
  // On the page of the purchase, a letter that has become a case is listed among its child cases, unless there is a doubt about it.
  const letters = data.filter((l) => (round ? l.round === round : !l.case || l.notes?.length));
  if (letters.length === 0) {
    return null;
  }
  const questions = letters.filter((l) => l.question).length;
  const unfiled = letters.filter((l) => !l.here && !l.case).length;
  const counts = [
    questions > 0 && `询问 ${questions} 件`,
    letters.length > questions && `质疑 ${letters.length - questions} 件`,
    unfiled > 0 && `${unfiled} 件尚未登记`,
  ];
  return (
    <Fold title="供应商来函" summary={counts.filter(Boolean).join("，")} open={Boolean(round)}>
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
        <p className="muted">在本办件中一并处理，无需登记。</p>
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
