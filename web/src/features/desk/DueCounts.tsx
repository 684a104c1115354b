import type { Counts } from "../../api/types";

type Due = "today" | "yellow" | "red";

const boxes: { key: Due; label: string; hint: string; of: (c: Counts) => number }[] = [
  { key: "today", label: "今天到期", hint: "须在今日 24 时前完成", of: (c) => c.today },
  { key: "yellow", label: "黄牌", hint: "距期限不足 1 个工作日", of: (c) => c.yellow },
  { key: "red", label: "红牌", hint: "已超过期限", of: (c) => c.red },
];

/** Counts the tasks that are due today, nearly due (yellow) and overdue (red). Each count filters the list below. */
export function DueCounts({
  counts,
  chosen,
  onChoose,
}: {
  counts: Counts;
  chosen?: Due;
  onChoose: (due?: Due) => void;
}) {
  return (
    <ul className="due-counts" aria-label="按紧急程度筛选待办">
      {boxes.map((b) => {
        const n = b.of(counts);
        return (
          <li key={b.key}>
            <button
              type="button"
              className={`due-count due-count-${n > 0 ? b.key : "none"}`}
              aria-pressed={chosen === b.key}
              title={chosen === b.key ? "已筛选，再次点击可取消" : b.hint}
              onClick={() => onChoose(chosen === b.key ? undefined : b.key)}
            >
              {b.label} <span className="due-count-n num">{n}</span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
