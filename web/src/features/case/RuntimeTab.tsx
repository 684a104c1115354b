import { Link } from "react-router";
import type { CaseDetail, CaseRuntime } from "../../api/types";
import { Fold } from "../../components/Fold";
import { Loaded } from "../../components/Loaded";
import { longMoment, moment } from "../../lib/dates";
import { useCaseRuntime } from "./api";
import { Deliveries } from "./Deliveries";
import { runStates, unfinishedStates } from "./runtime";

/** The operators' tab of a case: the state of its Temporal workflow, what it waits for, and its notifications. */
export function RuntimeTab({ detail }: { detail: CaseDetail }) {
  const { number } = detail.case;
  const inside = useCaseRuntime(number);
  return (
    <div className="case-details inside">
      <section className="case-part" aria-labelledby="inside-engine">
        <h2 id="inside-engine">流程引擎</h2>
        <Loaded query={inside} rows={3}>
          {(i) => <Engine of={i} />}
        </Loaded>
        <p>
          <Link to={`/ops?case=${encodeURIComponent(number)}&state=all`}>本办件的卡点</Link>
        </p>
      </section>
      <Waits detail={detail} />
      <section className="case-part" aria-labelledby="inside-deliveries">
        <h2 id="inside-deliveries">送达记录</h2>
        <Deliveries number={number} />
      </section>
    </div>
  );
}

function Waits({ detail }: { detail: CaseDetail }) {
  const waits = detail.waits.filter((w) => !w.closed);
  if (waits.length === 0) {
    return null;
  }
  return (
    <Fold title="等待事项" summary={waits.map((w) => w.for).join("、")}>
      <ul className="inside-lines">
        {waits.map((w) => (
          <li key={w.wait}>
            <strong>{w.for}</strong>
            <span className="muted">
              当前办理方：{w.court}，自 {moment(w.since)}
              {w.until && `，至 ${moment(w.until)}`}
              {w.basis.text && !w.basis.text.startsWith("系统默认") && `；依据：${w.basis.text}`}
            </span>
          </li>
        ))}
      </ul>
    </Fold>
  );
}

function Engine({ of }: { of: CaseRuntime }) {
  return (
    <>
      <dl className="pairs">
        <dt>状态</dt>
        <dd>{runStates[of.status] ?? of.status}</dd>
        <dt>工作流</dt>
        <dd className="num pre">
          {of.workflow}
          {of.url && (
            <>
              {" "}
              <a href={of.url} target="_blank" rel="noopener noreferrer">
                在 Temporal 控制台打开
                <span className="visually-hidden">（新窗口）</span>
              </a>
            </>
          )}
        </dd>
        <dt>运行编号</dt>
        <dd className="num pre">{of.run}</dd>
        <dt>运行历史</dt>
        <dd className="num">
          {of.events} 条，{Math.ceil(of.bytes / 1024)} KB
        </dd>
        {of.failing && (
          <>
            <dt>程序出错</dt>
            <dd className="pre">
              <span className="tag tag-yellow">第 {of.attempt ?? 1} 次</span> {of.failing}
            </dd>
          </>
        )}
      </dl>
      {of.pending.length === 0 ? (
        <p className="muted">暂无正在执行的后台任务。</p>
      ) : (
        <ul className="inside-lines">
          {of.pending.map((a) => (
            <li key={a.id}>
              <strong>{a.title}</strong>
              <span className="muted">
                {unfinishedStates[a.state] ?? a.state}，第 {Math.max(1, a.attempt)} 次，自 {longMoment(a.since)}
                {a.next && `，下次重试 ${longMoment(a.next)}`}（服务器时间）
              </span>
              {a.error && <span className="pre">最近一次错误：{a.error}</span>}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
