import { App, Button } from "antd";
import { Link, useNavigate } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { CaseDetail, FinalPriceEntry } from "../../../api/types";
import { Fold } from "../../../components/Fold";
import { useAct } from "../../../components/useAct";
import { endMoment, moment } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import { openTaskOf } from "../../../lib/tasks";
import { useOffers } from "./api";
import "./suppliers.css";

const stage = "final_prices";

const ways: Record<FinalPriceEntry["how"], string> = {
  online: "网上提交",
  left: "已退出",
  paper: "书面报价，开启前录入",
  none: "本轮未在网上提交",
};

/**
 * Lists the rounds of final prices in a competitive consultation (磋商) or negotiation (谈判), and lets the buyer call
 * one.
 */
export function FinalPrices({ detail }: { detail: CaseDetail }) {
  const { data } = useOffers(detail.case.number);
  const rounds = data?.finals ?? [];
  const evaluating = Boolean(data?.negotiated && openTaskOf(detail, "report"));
  if (rounds.length === 0 && !evaluating) {
    return null;
  }
  const last = rounds.at(-1);
  const again = last?.state === "sealed" ? "更改时间或录入书面报价" : "发起新一轮报价";
  const summary = last ? `第 ${last.round} 轮${last.state === "sealed" ? "尚未开启" : "已开启"}` : "尚未征集";
  return (
    <Fold title="最后报价" summary={summary} open={!last}>
      {!last && <p>磋商、谈判结束后，请通知合格供应商自行在网上提交最后报价，报价将自动填入评审报告。</p>}
      {rounds.map((r) => (
        <div key={r.round}>
          <p>
            第 {r.round} 轮，{endMoment(r.until)} 截止。
            {r.state === "sealed" ? "报价在截止后或全部供应商提交后开启，开启前任何人均无法查看。" : "已开启。"}
          </p>
          <ul className="offers">
            {r.prices.map((p) => (
              <li key={`${p.supplier} ${p.code}`}>
                <p className="row">
                  <strong className="grow">
                    {p.supplier} {p.after_reset && <span className="tag tag-yellow">重设密码后提交</span>}
                  </strong>
                  {p.fen ? <strong className="num">{formatYuan(p.fen)} 元</strong> : null}
                </p>
                <p className="muted">
                  {ways[p.how]}
                  {p.print && ` · ${moment(p.at)} · 核对码 ${p.print.slice(0, 8)}`}
                </p>
              </li>
            ))}
          </ul>
        </div>
      ))}
      {evaluating && <Call detail={detail} label={last ? again : "征集最后报价"} />}
    </Fold>
  );
}

/** Opens the call for final prices and leads to its form. */
function Call({ detail, label }: { detail: CaseDetail; label: string }) {
  const { message } = App.useApp();
  const navigate = useNavigate();
  const act = useAct(detail.case.number);
  const form = `/cases/${encodeURIComponent(detail.case.number)}?amend=${stage}`;
  const offer = detail.actions.find((a) => a.action === "amend" && a.stage === stage && a.allowed);
  if (detail.tasks.some((t) => t.id === openTaskOf(detail, stage) && t.my)) {
    return (
      <p>
        <Link to={form}>继续填写最后报价通知</Link>
      </p>
    );
  }
  if (!offer) {
    return null;
  }
  const start = () =>
    act.mutate(
      { offer, input: {} },
      { onSuccess: () => void navigate(form), onError: (error) => void message.warning(errorMessage(error), 6) },
    );
  return (
    <p>
      <Button loading={act.isPending} onClick={start}>
        {label}
      </Button>
    </p>
  );
}
