import { Alert, Button, Input } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FormData } from "../../../api/types";
import { Qr } from "../../../components/Qr";
import { type Member, type MemberAction, useInvitation, useMemberChange } from "./api";

interface Props {
  number: string;
  name: string;
  member?: Member;
  form: FormData;
  /** Only for somebody of whom nothing is recorded. */
  onRemove?: () => void;
}

type Action = MemberAction | "invite";

const questions: Record<string, string> = {
  invite: "评分后重发链接的原因",
  ask: "需该评审人员复核的内容",
  replace: "更换原因（其评分不再计入）",
  reinstate: "撤销更换的原因",
};

/**
 * The clerk's actions for one member of the evaluation committee: manage the scoring link, ask for a review of the
 * scores, or replace the member.
 */
export function MemberActions({ number, name, member, form, onRemove }: Props) {
  const invitation = useInvitation(number);
  const change = useMemberChange(number);
  const [asking, setAsking] = useState<Action>();
  const [why, setWhy] = useState("");
  const scored = Boolean(member?.sheets.length);
  const alive = member?.link === "sent" || member?.link === "used";
  const start = (action?: Action) => {
    setAsking(action);
    setWhy("");
    change.reset();
  };
  const act = (action: Action) => {
    const onSuccess = () => start(undefined);
    if (action === "invite") {
      invitation.mutate({ name, form, why }, { onSuccess });
    } else {
      invitation.reset();
      change.mutateAsync({ name, action, why }).then(onSuccess, () => undefined); // the alert shows a refusal
    }
  };
  const button = (label: string, onClick: () => void) => (
    <Button
      size="small"
      aria-label={`${label}：${name}`}
      disabled={invitation.isPending || change.isPending}
      onClick={onClick}
    >
      {label}
    </Button>
  );
  const error = change.error ?? invitation.error;
  return (
    <>
      {member?.replaced ? (
        button("撤销更换", () => start("reinstate"))
      ) : (
        <span className="row eval-buttons">
          {button(alive || scored ? "重发链接" : "发送评分链接", () => (scored ? start("invite") : act("invite")))}
          {member && member.link !== "none" && button("收回链接", () => act("revoke"))}
          {alive && scored && button("请其复核评分", () => start("ask"))}
          {button("更换", () => start("replace"))}
          {onRemove && button("移除", onRemove)}
        </span>
      )}
      {asking && (
        <div className="row eval-line">
          <Input
            autoFocus
            className="eval-text"
            aria-label={questions[asking]}
            placeholder={questions[asking]}
            maxLength={300}
            value={why}
            onChange={(e) => setWhy(e.target.value)}
            onPressEnter={(e) => e.nativeEvent.isComposing || act(asking)}
          />
          <Button loading={invitation.isPending || change.isPending} onClick={() => act(asking)}>
            确定
          </Button>
          <Button onClick={() => start(undefined)}>取消</Button>
        </div>
      )}
      {error && <Alert className="eval-line" type="warning" showIcon title={errorMessage(error)} />}
      {invitation.data && member?.link === "sent" && (
        <div className="row eval-line eval-link">
          <Qr text={invitation.data.url} label={`${name}的评分链接`} />
          <div className="eval-text">
            <p>
              请{name}用手机扫码，或将链接单独发送给该评审人员。链接仅显示一次，{invitation.data.hours} 小时内有效。
            </p>
            <Input.TextArea
              readOnly
              autoSize
              aria-label={`${name}的评分网址`}
              value={invitation.data.url}
              onFocus={(e) => e.target.select()}
            />
          </div>
        </div>
      )}
    </>
  );
}
