import { Select } from "antd";
import type { ActionOffer } from "../../api/types";
import type { ActInput } from "../../components/useAct";
import { type Choice, choice, usePeople } from "../../components/usePeople";

type Chosen = Pick<ActInput, "target" | "also_to">;

interface Props {
  value: Chosen;
  onChange: (value: Chosen) => void;
  to: NonNullable<ActionOffer["needs"]["to"]>;
  near?: string;
}

const keyOf = ({ unit, user }: { unit: string; user?: string }) => JSON.stringify([unit, user]);

/** The people whom an answer chooses by name, among the holders of one post. */
export function PeopleSelect({ value, onChange, to, near }: Props) {
  const { people, search, field } = usePeople(to, near);
  const options = people.flatMap(({ user, name, posts }) =>
    posts.filter((p) => p.role === to.role).map((p) => choice(keyOf({ unit: p.unit, user }), name, p.unit_name)),
  );
  const choose = (keys: string[]) => {
    const [target, ...more] = keys.map((key) => {
      const [unit, user]: [string, string] = JSON.parse(key);
      return { unit, user };
    });
    search("");
    onChange({ target, also_to: more });
  };
  return (
    <div className="field">
      <label className="field-label" htmlFor="target">
        选定人员，{to.least ? `至少 ${to.least} 位，` : ""}最多 {to.people} 位 <span className="must">必须选择</span>
      </label>
      <Select<string[], Choice>
        {...field}
        id="target"
        mode="multiple"
        maxCount={to.people}
        showSearch={{ filterOption: false, onSearch: search }}
        value={(value.target?.user ? [value.target, ...(value.also_to ?? [])] : []).map(keyOf)}
        options={options.filter((o, i) => options.findIndex((first) => first.value === o.value) === i)}
        onChange={choose}
        style={{ width: "100%" }}
      />
    </div>
  );
}
