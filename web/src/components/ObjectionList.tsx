import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Input, Radio } from "antd";
import { type ReactNode, useState } from "react";
import { errorMessage } from "../api/errors";
import { moment } from "../lib/dates";
import { Field } from "./Field";
import { InputField } from "./InputField";
import { EmptyState } from "./Loaded";
import { PlainForm } from "./PlainForm";

/** An objection to a list of voters, a result or a public notice, with the reply to it. */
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
  /** The code with which the objector reads the answer on the public page. */
  code?: string;
  /** Its case has ended, so no answer will come. */
  isMoot?: boolean;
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
  /** What the second field asks for, if not the line. */
  lineLabel?: string;
  lineHint?: string;
  whoExample?: string;
  /** The words for an objection that is upheld, and for one that is not. */
  results?: [string, string];
  /** Shown to whoever cannot answer. */
  waiting?: string;
  answerHint?: string;
  /** One answer may be given to all that are open. */
  several?: boolean;
  items: ObjectionItem[];
  may: boolean;
  /** If entering is allowed to others than answering. */
  mayAdd?: boolean;
  add: (o: ObjectionInput) => Promise<unknown>;
  answer: (id: string, body: { answer: string; upheld: boolean }, others?: boolean) => Promise<unknown>;
}

/** Lists objections with their answers. Residents have no account, so a clerk enters their objections. */
export function ObjectionList(props: Props): ReactNode {
  const { id, title, empty, hint, items, may, mayAdd = may } = props;
  const [adding, setAdding] = useState(false);
  return (
    <section className="panel" aria-labelledby={`objections-${id}`}>
      <div className="row panel-bar">
        <h2 id={`objections-${id}`}>{title}</h2>
        {mayAdd && !adding && <Button onClick={() => setAdding(true)}>登记异议</Button>}
      </div>
      {adding && <NewObjection {...props} onDone={() => setAdding(false)} />}
      {items.length === 0 ? (
        <EmptyState title={empty} hint={hint} />
      ) : (
        <ul className="versions">
          {items.map((o) => (
            <Item key={o.id} of={o} list={props} />
          ))}
        </ul>
      )}
    </section>
  );
}

const taken: [string, string] = ["采纳", "不采纳"];

function Item({ of: o, list }: { of: ObjectionItem; list: Props }) {
  const { may: mayAnswer, results = taken, waiting = "待组织单位答复。" } = list;
  const [answering, setAnswering] = useState(false);
  return (
    <li className="version">
      <h3>
        {o.who}
        {o.line ? `（${o.line}）` : ""}{" "}
        {o.answered ? (
          <span className="tag tag-grey">{results[o.upheld ? 0 : 1]}</span>
        ) : (
          <span className={o.isMoot ? "tag tag-grey" : "tag tag-yellow"}>{o.isMoot ? "不再核查" : "待答复"}</span>
        )}
      </h3>
      <p className="pre">{o.text}</p>
      <p className="muted">
        {moment(o.at)} 提出{!o.answered && o.due ? `，${o.due}前答复` : ""}
      </p>
      {o.code && (
        <p>
          查询码 <strong className="num">{o.code}</strong>
          <span className="muted">（请告知异议人：扫描公告上的二维码，在「查询异议答复」中输入）</span>
        </p>
      )}
      {o.answered ? (
        <blockquote className="pre">
          {o.answer}
          <span className="muted">
            {"\n"}
            {o.by} {moment(o.answered)} 答复
          </span>
        </blockquote>
      ) : answering ? (
        <Answer id={o.id} list={list} onDone={() => setAnswering(false)} />
      ) : mayAnswer ? (
        <Button onClick={() => setAnswering(true)}>答复</Button>
      ) : (
        <p className="muted">{o.isMoot ? "办件已结束。" : waiting}</p>
      )}
    </li>
  );
}

function NewObjection({
  example,
  lineLength = 64,
  lineLabel = "涉及行号（选填）",
  lineHint,
  whoExample,
  add,
  onDone,
}: Props & { onDone: () => void }) {
  const [who, setWho] = useState("");
  const [line, setLine] = useState("");
  const [text, setText] = useState("");
  const save = useMutation({
    mutationFn: () => add({ who: who.trim(), text: text.trim(), ...(line.trim() ? { line: line.trim() } : {}) }),
  });
  return (
    <PlainForm className="panel-form" onSubmit={() => save.mutate(undefined, { onSuccess: onDone })}>
      <div className="form-pair">
        <InputField label="异议人" value={who} maxLength={50} placeholder={whoExample} required onChange={setWho} />
        <InputField label={lineLabel} value={line} maxLength={lineLength} placeholder={example} onChange={setLine} />
      </div>
      {lineHint && <p className="muted">{lineHint}</p>}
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
    </PlainForm>
  );
}

// It is no form element, because it also stands within the form of a task.
function Answer({ id, list, onDone }: { id: string; list: Props; onDone: () => void }) {
  const { answer: send, results = taken, answerHint, several, items } = list;
  const rest = several ? items.filter((o) => !o.answered).length - 1 : 0;
  const [others, setOthers] = useState(false);
  const [answer, setAnswer] = useState("");
  const [upheld, setUpheld] = useState<boolean>();
  const save = useMutation({ mutationFn: () => send(id, { answer: answer.trim(), upheld: Boolean(upheld) }, others) });
  return (
    <div className="stack">
      <Radio.Group
        aria-label="是否采纳"
        value={upheld}
        onChange={(e) => setUpheld(e.target.value)}
        options={[
          { value: true, label: results[0] },
          { value: false, label: results[1] },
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
      {answerHint && <p className="muted">{answerHint}</p>}
      {rest > 0 && (
        <Checkbox checked={others} onChange={(e) => setOthers(e.target.checked)}>
          其余 {rest} 条属同一问题，一并答复
        </Checkbox>
      )}
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row">
        <Button
          type="primary"
          onClick={() => save.mutate(undefined, { onSuccess: onDone })}
          loading={save.isPending}
          disabled={upheld === undefined || !answer.trim()}
        >
          答复
        </Button>
        <Button onClick={onDone}>取消</Button>
      </div>
    </div>
  );
}
