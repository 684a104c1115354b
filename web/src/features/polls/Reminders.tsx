import { Alert, Button, Popconfirm } from "antd";
import { errorMessage } from "../../api/errors";
import type { Schemas } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { moment } from "../../lib/dates";
import { grouped } from "../../lib/votes";
import { sendTextReminder, usePollWrite, useTextReminder } from "./api";

type TextReminder = Schemas["TextReminder"];

/** The ways to remind those who have not voted: their letters again, and one text message if the district has SMS. */
export function Reminders({ number, building }: { number: string; building?: string | undefined }) {
  const query = new URLSearchParams({ silent: "true", alone: "1", ...(building ? { building } : {}) });
  const { data: reminder } = useTextReminder(number);
  const send = usePollWrite(number, () => sendTextReminder(number));
  return (
    <section className="panel panel-pad stack" aria-label="提醒未表决住户">
      <div className="row">
        <LinkButton to={`/polls/${encodeURIComponent(number)}/letters?${query}`}>
          打印{building ? "所选楼栋的" : ""}提醒信
        </LinkButton>
        <span className="muted">
          为尚无已计入表决票的住户（含已交票待复录的）重新打印通知信，信上印有各自的投票码，须由工作人员送达。
        </span>
      </div>
      {reminder && <ByText reminder={reminder} isSending={send.isPending} onSend={() => send.mutate(undefined)} />}
      {send.error && <Alert type="warning" showIcon role="alert" title={errorMessage(send.error)} />}
    </section>
  );
}

interface ByTextProps {
  reminder: TextReminder;
  isSending: boolean;
  onSend: () => void;
}

/** Says whom the text message would reach and offers to send it, or says that it was sent. */
export function ByText({ reminder, isSending, onSend }: ByTextProps) {
  const { offered, sent, refusal, held_until: heldUntil } = reminder;
  const hold = heldUntil ? `夜间不发送短信，将于 ${moment(heldUntil)} 发出；届时已表决的不再发送。` : "";
  if (sent) {
    return (
      <p role="status">
        {sent.by}已于 {moment(sent.at)} 提交短信提醒，共 {grouped(sent.texts)} 个号码。{hold}
        每次表决限发一次。
      </p>
    );
  }
  if (!offered) {
    return null;
  }
  if (refusal) {
    return <p className="muted">短信提醒：{refusal}</p>;
  }
  return (
    <>
      <div className="row">
        <Popconfirm
          title={`向 ${grouped(reminder.texts)} 个号码发送提醒短信？`}
          description="每次表决限发一次，发送后不可撤回。"
          okText="发送"
          cancelText="取消"
          onConfirm={onSend}
        >
          <Button loading={isSending}>短信提醒未表决住户</Button>
        </Popconfirm>
        <span>
          {describeReach(reminder)}
          {hold}
        </span>
      </div>
      <p className="muted">短信内容：{reminder.text}</p>
    </>
  );
}

function describeReach({ voters, without_mobile: unreached, texts }: TextReminder): string {
  const shared = voters - unreached > texts ? "（同一号码只发一条）" : "";
  const rest = unreached > 0 ? `其中 ${grouped(unreached)} 户仅有固定电话或无完整手机号，请电话联系或上门走访。` : "";
  return `全部楼栋尚有 ${grouped(voters)} 户未交票，将发送 ${grouped(texts)} 条短信${shared}。${rest}`;
}
