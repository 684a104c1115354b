import { Link, useSearchParams } from "react-router";
import type { CaseDetail } from "../api/types";
import { withFilter } from "../lib/filters";

interface Props {
  detail: CaseDetail;
  /** The value of `?tab=` for a part that is open although the address does not name it. */
  tab?: string;
  /** Beside a task, the link opens the history in a new window, so that what the user has typed stays. */
  inTask?: boolean;
}

/** Tells the user that the older records of a long case are left out, and links to the whole case at the same tab. */
export function Abridged({ detail, tab, inTask }: Props) {
  const [search] = useSearchParams();
  if (!detail.abridged) {
    return null;
  }
  const query = inTask ? "tab=events&whole=1" : withFilter(search, { ...(tab && { tab }), whole: "1" });
  return (
    <p className="muted">
      本办件记录较多，较早的待办、期限、办理记录和材料未全部列出。
      <Link to={`/cases/${encodeURIComponent(detail.case.number)}?${query}`} target={inTask ? "_blank" : undefined}>
        查看全部
      </Link>
    </p>
  );
}
