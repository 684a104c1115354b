import { Link } from "react-router";
import { HandbookLink } from "../../../components/HandbookLink";
import type { Setup } from "../postTypes";
import { Unreached } from "./Unreached";

type Item = Setup["items"][number];

/** The chapters for the items that are set on the server, not on a page. */
const chapters: Partial<Record<Item["key"], string>> = {
  address: "install#设置",
  channels: "notifications#让邮件和机器人可用运维",
};

/** The items of a setup that have some keys, in the order of the keys. */
export function itemsOf(setup: Setup, ...keys: Item["key"][]): Item[] {
  return keys.flatMap((key) => setup.items.filter((item) => item.key === key));
}

/** Lists settings, each with how it stands and where it is changed. */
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
                <HandbookLink page={chapters[key]}>请运维人员照手册设置</HandbookLink>
              )}
            </p>
            {unreached && <Unreached people={unreached} />}
          </div>
        </li>
      ))}
    </ul>
  );
}
