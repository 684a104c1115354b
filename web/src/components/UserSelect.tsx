import { Select } from "antd";
import { type Choice, personChoice, usePeople } from "./usePeople";

interface Props {
  id?: string;
  value?: string;
  onChange?: (user: string | undefined) => void;
  without?: string;
}

/** Selects a user, searchable by name, unit or post. */
export function UserSelect({ id, value, onChange, without }: Props) {
  const { people, search, field } = usePeople();
  return (
    <Select<string, Choice>
      {...field}
      id={id}
      showSearch={{ filterOption: false, onSearch: search }}
      allowClear
      value={value}
      onChange={(user: string | undefined) => onChange?.(user)}
      options={people.filter((p) => p.user !== without).map((p) => personChoice(p))}
      style={{ width: "100%" }}
    />
  );
}
