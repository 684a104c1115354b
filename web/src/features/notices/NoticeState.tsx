import type { ReactNode } from "react";
import { Link } from "react-router";
import type { Notice } from "../../api/types";
import { useToday } from "../../app/now";
import { shortDay } from "../../lib/dates";
import "../../components/notice.css";

type Shown = Pick<
  Notice,
  "objections" | "may_object" | "object_left" | "version" | "replaced_by" | "until" | "corrects" | "corrected_by"
>;

/**
 * Shows the current status of a public notice: until when it is displayed or open to objections, whether it was
 * corrected, and whether the list that it announces is still in force.
 */
export function NoticeState({ notice: n }: { notice: Shown }) {
  const today = useToday();
  return (
    <p className="row notice-state">
      {n.corrected_by && (
        <Said tag="yellow" word="已更正">
          {n.corrected_by.map((id, i, all) => (
            <Link key={id} to={`/notices/${encodeURIComponent(id)}`}>
              {all.length > 1 ? `查看第 ${i + 1} 份更正公告 ` : "查看更正公告"}
            </Link>
          ))}
        </Said>
      )}
      {n.corrects && <Link to={`/notices/${encodeURIComponent(n.corrects)}`}>查看原公告</Link>}
      {n.objections && (
        <Said tag={n.may_object ? "yellow" : "grey"} word={n.may_object ? "可提异议" : "异议期已过"}>
          {shortDay(n.objections)}止{n.object_left ? `，${n.object_left.text}` : ""}
        </Said>
      )}
      {n.version ? (
        <Said tag={n.replaced_by ? "grey" : "accent"} word={n.replaced_by ? "已有新版" : "现行版本"}>
          {n.replaced_by && `由 ${n.replaced_by} 版替代`}
        </Said>
      ) : n.until ? (
        <Display until={n.until} today={today} />
      ) : (
        <Said tag="accent" word="长期公布" />
      )}
    </p>
  );
}

function Display({ until, today }: { until: string; today: string }) {
  const over = until < today;
  return (
    <Said tag={over ? "grey" : "accent"} word={over ? "公示期满" : "公示中"}>
      {shortDay(until)}止
    </Said>
  );
}

function Said({ tag, word, children }: { tag: string; word: string; children?: ReactNode }) {
  return (
    <span>
      <span className={`tag tag-${tag}`}>{word}</span> {children}
    </span>
  );
}
