import { Alert, App, Button } from "antd";
import { Link } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { SupplierLetter } from "../../../api/types";
import { moment } from "../../../lib/dates";
import { useLetters, useRegister } from "./api";
import "./suppliers.css";

/**
 * Lists suppliers' questions and challenges on a purchase. A letter is filed as a case on arrival; the button files one
 * that was not.
 */
export function Letters({ number, round }: { number: string; round?: number }) {
  const { data = [] } = useLetters(number);
  const letters = data.filter((l) => !round || l.round === round);
  if (letters.length === 0) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="letters-title">
      <h2 id="letters-title">供应商的来函</h2>
      <ul className="offers">
        {letters.map((l) => (
          <Letter key={l.id} number={number} of={l} />
        ))}
      </ul>
    </section>
  );
}

function Letter({ number, of: l }: { number: string; of: SupplierLetter }) {
  const { message } = App.useApp();
  const register = useRegister(number);
  const submit = async () => {
    try {
      await register.mutateAsync(l.id);
      message.success("已登记，期限从收到的第二天起算");
    } catch (error) {
      message.error(errorMessage(error));
    }
  };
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
        <p className="muted">在本件里一并处理，不用登记。</p>
      ) : l.case ? (
        <p>
          办件：<Link to={`/cases/${encodeURIComponent(l.case)}`}>{l.case}</Link>
        </p>
      ) : l.may ? (
        <div className="row">
          <Button type="primary" loading={register.isPending} onClick={submit}>
            {l.question ? "登记询问" : "登记质疑"}
          </Button>
        </div>
      ) : (
        <p className="muted">还没有登记</p>
      )}
    </li>
  );
}
