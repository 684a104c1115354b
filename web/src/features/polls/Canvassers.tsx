import { Select } from "antd";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { Field } from "../../components/Field";
import { type Choice, choice, personChoice, usePeople } from "../../components/usePeople";
import { nameCanvassers, usePollWrite } from "./api";

/** Lets the organiser name the people who may take ballots at the door. Each change is saved at once. */
export function Canvassers({ board: { poll, canvassers = [] } }: { board: Board }) {
  const { people, search, field } = usePeople(undefined, poll.unit);
  const save = usePollWrite(poll.number, (users: string[]) => nameCanvassers(poll.number, users));
  const unlisted = canvassers.filter((c) => !people.some((p) => p.user === c.user));
  return (
    <section className="panel panel-pad stack" aria-labelledby="canvassers-title">
      <h2 id="canvassers-title">入户人员</h2>
      <p className="muted">网格员等上门收票的人。他们会收到消息，只能录入、见证入户票，看不到清册和别的票。</p>
      <Field label="指定谁上门">
        {(id) => (
          <Select<string[], Choice>
            {...field}
            id={id}
            mode="multiple"
            value={save.isPending ? save.variables : canvassers.map((c) => c.user)}
            onChange={(users) => save.mutate(users)}
            options={[...unlisted.map((c) => choice(c.user, c.name, "")), ...people.map((p) => personChoice(p))]}
            showSearch={{ filterOption: false, onSearch: search }}
            style={{ width: "100%" }}
          />
        )}
      </Field>
      {save.error && <p role="alert">{errorMessage(save.error)}</p>}
    </section>
  );
}
