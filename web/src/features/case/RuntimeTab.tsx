import { App, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { CaseDetail, CaseRuntime, Delivery } from "../../api/types";
import { useMe } from "../../app/session";
import { Fold } from "../../components/Fold";
import { Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { longMoment, moment } from "../../lib/dates";
import { useCaseRuntime, useDeliveries, useResend } from "./api";
import { deliveryStates, runStates, unfinishedStates } from "./runtime";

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
      <Told number={number} />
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
              {w.basis.text && `；依据：${w.basis.text}`}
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

/** Of more deliveries than this, the earlier ones are listed on request. */
const listed = 8;

function Told({ number }: { number: string }) {
  const pages = useDeliveries(number);
  const [all, setAll] = useState(false);
  return (
    <Loaded query={pages} rows={3}>
      {(rows) => {
        const failed = rows.filter((d) => d.state === "failed").length;
        const summary = `最近 ${rows.length} 条，${failed > 0 ? `${failed} 条未送达` : "无发送失败记录"}`;
        return rows.length === 0 ? (
          <Fold title="通知送达" summary="尚未发出通知" />
        ) : (
          <Fold title="通知送达" summary={summary} open>
            <ul className="inside-lines">
              {(all ? rows : rows.slice(0, listed)).map((d) => (
                <DeliveryLine key={d.id} of={d} number={number} />
              ))}
            </ul>
            {all || rows.length <= listed ? (
              <LoadMore pages={pages} />
            ) : (
              <button type="button" className="link-button" onClick={() => setAll(true)}>
                更早的通知
              </button>
            )}
          </Fold>
        );
      }}
    </Loaded>
  );
}

function DeliveryLine({ of, number }: { of: Delivery; number: string }) {
  const resend = useResend(number);
  const { message } = App.useApp();
  const operates = useMe().may.operate;
  // A carrier may still drop a text message that the provider has accepted.
  const handedOver = of.channel === "sms" && of.state === "sent";
  const [word, tone] = handedOver ? ["已提交", "grey"] : deliveryStates[of.state];
  const again = async () => {
    try {
      await resend.mutateAsync(of.id);
      message.info("已加入重发队列");
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  return (
    <li>
      <span>
        <span className={`tag tag-${tone}`}>{word}</span> <strong>{of.name}</strong> {of.channel_title} ·{" "}
        {of.kind_title}
      </span>
      <span className="muted">
        {moment(of.at)}
        {of.held && `，延至 ${moment(of.held)} 发送`}
        {of.sent_at && `，${handedOver ? "提交" : "送达"} ${moment(of.sent_at)}`}
        {of.read_at && `，已读 ${moment(of.read_at)}`}
        {of.attempts > 1 && `，共尝试 ${of.attempts} 次`}
        {of.reason && `；${of.reason}`}
      </span>
      {operates && of.state === "failed" && (
        <span>
          <Button size="small" loading={resend.isPending} onClick={again} aria-label={`重发给 ${of.name}`}>
            重发
          </Button>
        </span>
      )}
    </li>
  );
}
