import { Alert } from "antd";
import type { StaffReport } from "../../api/types";

type Contacts = StaffReport["contacts"];

const titles = [
  ["phone", "手机"],
  ["office_phone", "办公电话"],
  ["mail", "邮箱"],
  ["workplace", "企业微信或钉钉"],
] as const;

/** Lists the contact details that the import of a staff spreadsheet would set or replace. */
export function StaffContacts({ contacts }: { contacts: Contacts }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <ul className="setup-scroll" tabIndex={0}>
      {contacts.map(({ user, name, before, after }) => (
        <li key={user} className="setup-line">
          <p>
            <strong>{name}</strong> <span className="num muted">{user}</span>
          </p>
          <div>
            {titles.map(
              ([field, title]) =>
                after[field] && (
                  <p key={field}>
                    {title} <span className="num">{after[field]}</span>
                    {before[field] && <span className="setup-lacks">（原为 {before[field]}）</span>}
                  </p>
                ),
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

/** Names those whose workplace account an import does not set at once, by reason. */
export function ContactNotes({ contacts }: { contacts: Contacts }) {
  return [...new Set(contacts.map((c) => c.note))].map((note) => {
    const names = contacts.filter((c) => c.note === note).map((c) => c.name);
    return note && <Alert key={note} type="info" showIcon title={`${names.join("、")}：${note}。`} />;
  });
}
