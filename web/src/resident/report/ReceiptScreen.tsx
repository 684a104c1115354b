import { Problem, Screen } from "../Screen";
import type { Receipt } from "./api";
import { Danger } from "./Danger";
import type { Navigate } from "./place";
import { SaveOptions, Slip } from "./Slip";
import { isKept } from "./savedReports";

interface Props {
  receipt: Receipt;
  title: string;
  /** It is that of an earlier attempt, after which the words were changed. */
  changed: boolean;
  application?: boolean;
  go: Navigate;
}

/** Tells a resident that the report has arrived, and how to look it up later. */
export function ReceiptScreen({ receipt, title, changed, application, go }: Props) {
  const report = { number: receipt.number, code: receipt.code, title, application };
  return (
    <Screen title={application ? "您的申请已收到" : "您反映的问题已收到"}>
      <p className="r-question">{title}</p>
      {receipt.urgent && <Danger />}
      {changed && <Problem>您此前已提交成功，将按当时提交的内容办理。此后的修改未提交，也未重复登记。</Problem>}
      <Slip report={report} />
      <p>
        {isKept(receipt.code) ? "本机已保存查询码。建议另行抄写或截屏保存，" : "本机未保存查询码。请抄写或截屏保存，"}
        丢失后无法补发。
      </p>
      {receipt.texted && <p>编号和结果将以短信发送至您的手机，夜间不发送。短信不含查询码。</p>}
      {application && (
        <p>
          收到申请不代表已批准。{receipt.texted ? "" : "办理进展不另发短信通知，"}
          请于几日后凭查询码查看需补正的材料和办理结果。
        </p>
      )}
      <button
        type="button"
        className="r-button r-main-button"
        onClick={() => go({ at: "follow", code: receipt.code }, "instead")}
      >
        查看进展
      </button>
      <SaveOptions report={report} go={go} />
    </Screen>
  );
}
