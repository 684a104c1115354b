import { App, Button } from "antd";
import { errorMessage } from "../../api/errors";
import type { Delivery } from "../../api/types";
import { useMe } from "../../app/session";
import { Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { moment } from "../../lib/dates";
import { useDeliveries, useResend } from "./api";
import { describeDelivery } from "./runtime";

/** The notifications about a case, the newest first: to whom, on which channel, and whether they have arrived. */
export function Deliveries({ number }: { number: string }) {
  const pages = useDeliveries(number);
  return (
    <Loaded query={pages} rows={3}>
      {(rows) => (
        <>
          <ul className="inside-lines">
            {rows.map((d) => (
              <DeliveryLine key={d.id} of={d} number={number} />
            ))}
            {rows.length === 0 && <li className="muted">尚未发出通知。</li>}
          </ul>
          <LoadMore pages={pages} />
        </>
      )}
    </Loaded>
  );
}

function DeliveryLine({ of, number }: { of: Delivery; number: string }) {
  const resend = useResend(number);
  const { message } = App.useApp();
  const operates = useMe().may.operate;
  const [word, tone] = describeDelivery(of);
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
        {of.sent_at && of.channel !== "inapp" && `，发出 ${moment(of.sent_at)}`}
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
