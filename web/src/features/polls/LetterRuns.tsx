import type { LetterRun } from "../../api/types";
import { moment } from "../../lib/dates";
import { formatBuilding, grouped } from "../../lib/votes";

/** The log of who printed letters with personal codes, when and for whom. */
export function LetterRuns({ runs }: { runs: LetterRun[] }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="letters-title">
      <h2 id="letters-title">表决通知信打印记录</h2>
      {runs.length === 0 ? (
        <p className="muted">暂无打印记录。</p>
      ) : (
        <ul className="versions">
          {runs.map((r) => (
            <li key={r.n} className="version">
              <p>
                {moment(r.at)} · {r.name} · {r.building ? formatBuilding(r.building) : "全部楼栋"}
                {r.silent ? "未表决住户" : ""} · <strong className="num">{grouped(r.letters)}</strong> 封
                <span className="muted num">
                  （{r.first}
                  {r.last === r.first ? "" : ` 至 ${r.last}`} 号）
                </span>
              </p>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
