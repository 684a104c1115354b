import { Link } from "react-router";
import type { Notice } from "../../api/types";
import { withBase } from "../../lib/base";

const pages: Record<string, string> = {
  roll: "公示的清册（可打印）",
  provisional: "计票结果公示（可打印）",
  result: "计票结果公示（可打印）",
};

/**
 * Links a public notice to the work list that it announces, to its public page and to its case. Users who may not open
 * the case see only its number.
 */
export function NoticeLinks({ notice: n }: { notice: Notice }) {
  return (
    <>
      {n.version && (
        <Link to={`/lists?${new URLSearchParams({ district: n.district, version: n.version })}`}>
          清单 {n.version} 版
        </Link>
      )}
      {n.public_page && (
        <a
          href={withBase(n.what === "roll" && !n.series ? `${n.public_page}/roll` : n.public_page)}
          target="_blank"
          rel="noreferrer"
        >
          {n.series
            ? "居民公告页"
            : n.public_page.startsWith("/bs")
              ? "居民异议页"
              : (pages[n.what ?? ""] ?? "表决公示（可打印）")}
        </a>
      )}
      {n.case &&
        (n.case_visible ? (
          <Link to={`/cases/${encodeURIComponent(n.case)}`} className="num">
            办件 {n.case}
          </Link>
        ) : (
          <span className="num">办件 {n.case}</span>
        ))}
    </>
  );
}
