import { Link } from "react-router";
import type { ListItem } from "../../api/types";
import { longDay } from "../../lib/dates";

/** What communities do; for an admitted item also on what terms, and which communities. */
export function Part({ item }: { item: ListItem }) {
  return (
    <>
      <p className="pre">{item.part}</p>
      {item.conditions && <p className="pre">条件：{item.conditions}</p>}
      {item.communities && <p className="muted">涉及：{item.communities.join("、")}</p>}
    </>
  );
}

/** Who admitted an item, and for which days. */
export function Admitted({ item }: { item: ListItem }) {
  if (!item.case && !item.valid_until) {
    return <span className="muted">长期有效</span>;
  }
  return (
    <span>
      {item.case && (
        <>
          经 <Link to={`/cases/${encodeURIComponent(item.case)}`}>{item.case}</Link> 准入
          <br />
        </>
      )}
      <span className="muted">
        {item.start && `自 ${longDay(item.start)}起，`}
        {item.valid_until ? `至 ${longDay(item.valid_until)}` : "长期有效"}
      </span>
    </span>
  );
}
