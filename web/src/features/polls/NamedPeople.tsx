import { Select } from "antd";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { Field } from "../../components/Field";
import { type Choice, choice, personChoice, usePeople } from "../../components/usePeople";
import { useNamePeople } from "./api";

const lists = {
  canvassers: {
    title: "入户人员",
    hint: "指网格员等上门收票人员。被指定人员将收到消息，仅可录入、见证入户票，无法查看清册和其他表决票。",
    label: "指定入户人员",
  },
  enterers: {
    title: "录票人员",
    hint: "指社工、副主任等协助录入纸质票的人员。被指定人员将收到消息，仅可录票，无法查看清册和他人录入的内容。",
    label: "指定录票人员",
  },
};

/** Lets the organiser name who may take ballots at the door, or enter paper ballots. Each change is saved at once. */
export function NamedPeople({ board, as }: { board: Board; as: keyof typeof lists }) {
  const { poll } = board;
  const { title, hint, label } = lists[as];
  const named = board[as] ?? [];
  const { people, search, field } = usePeople(undefined, poll.unit);
  const save = useNamePeople(board, as);
  const unlisted = named.filter((c) => !people.some((p) => p.user === c.user));
  return (
    <section className="panel panel-pad stack" aria-labelledby={`${as}-title`}>
      <h2 id={`${as}-title`}>{title}</h2>
      <p className="muted">{hint}</p>
      <Field label={label}>
        {(id) => (
          <Select<string[], Choice>
            {...field}
            id={id}
            mode="multiple"
            value={save.isPending ? save.variables : named.map((c) => c.user)}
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
