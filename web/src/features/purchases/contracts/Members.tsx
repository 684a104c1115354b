import { Button } from "antd";
import { InputField } from "../../../components/InputField";
import type { Member } from "./terms";

/** Lists the firms of a consortium, the lead first. */
export function MemberList({ of: members }: { of: Member[] }) {
  return (
    <ul aria-label="联合体成员">
      {members.map((m, i) => (
        <li key={m.code}>
          {m.name}
          {i === 0 && "（牵头）"} <span className="muted num">{m.code}</span>
          {m.share ? ` 份额 ${m.share}%` : ""}
        </li>
      ))}
    </ul>
  );
}

/** Edits the members of a consortium beside its lead, for a contract without a case. */
export function PartnersEditor({ partners, onChange }: { partners: Member[]; onChange: (all: Member[]) => void }) {
  const set = (at: number, more: Partial<Member>) =>
    onChange(partners.map((m, i) => (i === at ? { ...m, ...more } : m)));
  return (
    <>
      {partners.map((m, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no identity while they are typed
        <div key={i} className="form-pair">
          <InputField
            label={`联合体成员 ${i + 2} 的名称`}
            needed
            maxLength={120}
            value={m.name}
            onChange={(name) => set(i, { name })}
          />
          <InputField
            label={`联合体成员 ${i + 2} 的信用代码`}
            needed
            maxLength={30}
            value={m.code}
            onChange={(code) => set(i, { code })}
          />
        </div>
      ))}
      <div className="row">
        <Button onClick={() => onChange([...partners, { name: "", code: "" }])}>添加联合体成员</Button>
        {partners.length > 0 && <Button onClick={() => onChange(partners.slice(0, -1))}>移除末位成员</Button>}
      </div>
    </>
  );
}
