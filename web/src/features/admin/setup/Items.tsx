import { Link } from "react-router";
import { HandbookLink } from "../../../components/HandbookLink";
import type { Setup } from "../postTypes";
import { Unreached } from "./Unreached";

type Item = Setup["items"][number];

/** The handbook chapters for the settings that are made on the server and have no page. */
const chapters: Partial<Record<Item["key"], string>> = {
  address: "install#设置",
  channels: "notifications#全区的通知渠道",
};

/** Returns the items of the setup checklist that have the given keys, in that order. */
export function itemsOf(setup: Setup, ...keys: Item["key"][]): Item[] {
  return keys.flatMap((key) => setup.items.filter((item) => item.key === key));
}

/** Lists items of the setup checklist, each with its status and a link to where it is changed. */
export function Items({ items }: { items: Item[] }) {
  if (items.length === 0) {
    return null;
  }
  return (
    <ul>
      {items.map(({ key, title, text, link, unreached }) => (
        <li key={key} className="setup-row">
          <span>{title}</span>
          <div className="setup-text">
            <p>
              {text}
              {link.to ? (
                <Link to={link.to}>{link.label}</Link>
              ) : (
                <HandbookLink page={chapters[key]}>请运维人员按手册设置</HandbookLink>
              )}
            </p>
            {unreached && <Unreached people={unreached} />}
          </div>
        </li>
      ))}
    </ul>
  );
}
