import type { ReactNode } from "react";
import { Link } from "react-router";
import type { Notice } from "../../api/types";
import { useToday } from "../../app/now";
import { shortDay } from "../../lib/dates";
import "../../components/notice.css";

const overWords: Partial<Record<string, string>> = { replaced: "已被替代", void: "已作废" };

/**
 * Shows the current status of a public notice: what has overtaken it, with links to the later notices, and otherwise
 * until when it is displayed or open to objections.
 */
export function NoticeState({ notice: n }: { notice: Notice }) {
  const over = overWords[n.state ?? ""];
  const isOnlyCorrected = n.corrected_by && n.corrected_by.length === n.successors?.length;
  return (
    <p className="row notice-state">
      {over ? (
        <Said tag="grey" word={n.state === "replaced" && n.version ? "已有新版" : over} />
      ) : (
        <Periods notice={n} />
      )}
      {n.state === "amended" && <Said tag="yellow" word={isOnlyCorrected ? "已更正" : "部分内容有变"} />}
      {n.successors?.map((later) => (
        <Link key={later.id} to={`/notices/${encodeURIComponent(later.id)}`}>
          查看{later.name}
        </Link>
      ))}
      {n.replaced_by && (
        <Link to={`/lists?${new URLSearchParams({ district: n.district, version: n.replaced_by })}`}>
          由 {n.replaced_by} 版替代
        </Link>
      )}
      {n.corrects && <Link to={`/notices/${encodeURIComponent(n.corrects)}`}>查看原公告</Link>}
    </p>
  );
}

function Periods({ notice: n }: { notice: Notice }) {
  const today = useToday();
  return (
    <>
      {n.objections && (
        <Said tag={n.may_object ? "yellow" : "grey"} word={n.may_object ? "可提异议" : "异议期已过"}>
          {shortDay(n.objections)}止{n.object_left ? `，${n.object_left.text}` : ""}
        </Said>
      )}
      {n.until ? (
        <Display until={n.until} today={today} />
      ) : (
        <Said tag="accent" word={n.version ? "现行版本" : "长期公布"} />
      )}
    </>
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
