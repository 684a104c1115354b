import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Input, Radio } from "antd";
import { type ReactNode, useState } from "react";
import { errorMessage } from "../api/errors";
import { moment } from "../lib/dates";
import { Field } from "./Field";
import { EmptyState } from "./Loaded";

/** An objection to a roll or a result, with its answer. */
export interface ObjectionItem {
  id: string;
  who: string;
  /** The line of the list that it is about. */
  line?: string;
  text: string;
  at: string;
  /** By when it has to be answered, in words. */
  due?: string;
  answer?: string;
  upheld?: boolean;
  answered?: string;
  by?: string;
}

export interface ObjectionInput {
  who: string;
  line?: string;
  text: string;
}

interface Props {
  id: string;
  title: string;
  empty: string;
  hint: string;
  /** Of the line, such as 例如 3-1-302. */
  example: string;
  /** How many characters the line may have. */
  lineLength?: number;
  items: ObjectionItem[];
  may: boolean;
  add: (o: ObjectionInput) => Promise<unknown>;
  answer: (id: string, body: { answer: string; upheld: boolean }) => Promise<unknown>;
}

/** Lists objections with their answers. Residents have no account, so a clerk enters their objections. */
export function ObjectionList(props: Props): ReactNode {
  const { id, title, empty, hint, example, lineLength, items, may, add, answer } = props;
  const [adding, setAdding] = useState(false);
  return (
    <section className="panel" aria-labelledby={`objections-${id}`}>
      <div className="row panel-bar">
        <h2 id={`objections-${id}`}>{title}</h2>
        {may && !adding && <Button onClick={() => setAdding(true)}>登记异议</Button>}
      </div>
      {adding && <NewObjection example={example} lineLength={lineLength} add={add} onDone={() => setAdding(false)} />}
      {items.length === 0 ? (
        <EmptyState title={empty} hint={hint} />
      ) : (
        <ul className="versions">
          {items.map((o) => (
            <Item key={o.id} of={o} mayAnswer={may} answer={answer} />
          ))}
        </ul>
      )}
    </section>
  );
}

function Item({ of: o, mayAnswer, answer }: { of: ObjectionItem; mayAnswer: boolean; answer: Props["answer"] }) {
  const [answering, setAnswering] = useState(false);
  return (
    <li className="version">
      <h3>
        {o.who}
        {o.line ? `（${o.line}）` : ""}{" "}
        {o.answered ? (
          <span className="tag tag-grey">{o.upheld ? "采纳" : "不采纳"}</span>
        ) : (
          <span className="tag tag-yellow">待答复</span>
        )}
      </h3>
      <p className="pre">{o.text}</p>
      <p className="muted">
        {moment(o.at)} 提出{!o.answered && o.due ? `，${o.due}以前答复` : ""}
      </p>
      {o.answered ? (
        <blockquote className="pre">
          {o.answer}
          <span className="muted">
            {"\n"}
            {o.by} {moment(o.answered)} 答复
          </span>
        </blockquote>
      ) : answering ? (
        <Answer id={o.id} answer={answer} onDone={() => setAnswering(false)} />
      ) : mayAnswer ? (
        <Button onClick={() => setAnswering(true)}>答复</Button>
      ) : (
        <p className="muted">等组织单位答复。</p>
      )}
    </li>
  );
}

function NewObjection({
  example,
  lineLength = 64,
  add,
  onDone,
}: Pick<Props, "example" | "lineLength" | "add"> & { onDone: () => void }) {
  const [who, setWho] = useState("");
  const [line, setLine] = useState("");
  const [text, setText] = useState("");
  const save = useMutation({
    mutationFn: () => add({ who: who.trim(), text: text.trim(), ...(line.trim() ? { line: line.trim() } : {}) }),
  });
  return (
    <form
      className="panel-form"
      onSubmit={(e) => {
        e.preventDefault();
        save.mutate(undefined, { onSuccess: onDone });
      }}
    >
      <div className="form-pair">
        <Field label="谁提出的">
          {(id) => <Input id={id} value={who} maxLength={50} required onChange={(e) => setWho(e.target.value)} />}
        </Field>
        <Field label="涉及哪一行（可不填）">
          {(id) => (
            <Input
              id={id}
              value={line}
              maxLength={lineLength}
              onChange={(e) => setLine(e.target.value)}
              placeholder={example}
            />
          )}
        </Field>
      </div>
      <Field label="内容">
        {(id) => (
          <Input.TextArea
            id={id}
            value={text}
            maxLength={2000}
            required
            rows={3}
            onChange={(e) => setText(e.target.value)}
          />
        )}
      </Field>
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row">
        <Button type="primary" htmlType="submit" loading={save.isPending} disabled={!who.trim() || !text.trim()}>
          登记
        </Button>
        <Button onClick={onDone}>取消</Button>
      </div>
    </form>
  );
}

function Answer({ id, answer: send, onDone }: { id: string; answer: Props["answer"]; onDone: () => void }) {
  const [answer, setAnswer] = useState("");
  const [upheld, setUpheld] = useState<boolean>();
  const save = useMutation({ mutationFn: () => send(id, { answer: answer.trim(), upheld: Boolean(upheld) }) });
  return (
    <form
      className="stack"
      onSubmit={(e) => {
        e.preventDefault();
        save.mutate(undefined, { onSuccess: onDone });
      }}
    >
      <Radio.Group
        aria-label="是否采纳"
        value={upheld}
        onChange={(e) => setUpheld(e.target.value)}
        options={[
          { value: true, label: "采纳" },
          { value: false, label: "不采纳" },
        ]}
      />
      <Field label="答复">
        {(id) => (
          <Input.TextArea
            id={id}
            value={answer}
            maxLength={2000}
            rows={3}
            onChange={(e) => setAnswer(e.target.value)}
          />
        )}
      </Field>
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row">
        <Button
          type="primary"
          htmlType="submit"
          loading={save.isPending}
          disabled={upheld === undefined || !answer.trim()}
        >
          答复
        </Button>
        <Button onClick={onDone}>取消</Button>
      </div>
    </form>
  );
}
