import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App, Modal } from "antd";
import { useId, useState } from "react";
import { api, data } from "../../api/client";
import { awaitCommand } from "../../api/command";
import type { Attachment, Schemas } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useToday } from "../../app/now";
import { formatYuan } from "../../lib/money";
import { DayInput } from "../DayInput";
import { Field } from "../Field";
import { ReasonForm } from "../ReasonForm";
import { Uploads, unfinishedUpload } from "../Uploads";

export const movements = {
  return: {
    title: "登记退票",
    day: "退票日期",
    text: "退票原因",
    files: "退票回单",
    hint: "经确认后，该笔款项改为待发放。",
  },
  repeat: {
    title: "登记重新付款",
    day: "付款日期",
    text: "凭证号",
    files: "付款凭证",
    hint: "按办件在付款当日的账号和金额登记。账号有误的，请先由填写人更正，经确认后再付款。",
  },
  not_owed: {
    title: "不再发放",
    day: undefined,
    text: "不再发放的原因",
    files: "证明材料",
    hint: "用于收款人已去世、申请未获批准等情形。经确认后，该笔款项不再发放，且不能恢复。",
  },
  not_returned: {
    title: "撤销退票",
    day: undefined,
    text: "撤销原因",
    files: "证明材料",
    hint: "用于误登记的退票。经确认后，原付款恢复为已发放。",
  },
  not_repeated: {
    title: "撤销重新付款",
    day: undefined,
    text: "撤销原因",
    files: "证明材料",
    hint: "用于日期或凭证号填写有误等情形。经确认后，该笔款项恢复为待发放；已实际付款的，请随即重新登记，勿再次付款。",
  },
};

export type Movement = keyof typeof movements;

interface Props {
  row: Schemas["PaymentRow"];
  movement: Movement;
  account: string;
  onClose: () => void;
}

/** Reports that the bank has returned a payment (退票), records its second transfer, or says why there is none. */
export function TransferDialog({ row, movement, account, onClose }: Props) {
  const words = movements[movement];
  const isReturn = movement === "return";
  const isRepeat = movement === "repeat";
  const needsFile = isReturn || (isRepeat && row.needs_file);
  const [day, setDay] = useState(useToday());
  const [text, setText] = useState("");
  const [files, setFiles] = useState<Attachment[]>([]);
  const [isUploading, setUploading] = useState(false);
  const id = useId();

  const client = useQueryClient();
  const { message } = App.useApp();
  const key = useIdempotencyKey();
  const send = useMutation({
    mutationFn: async () => {
      const ids = files.map((file) => file.id);
      const params = { path: { id: row.id }, header: key.header([day, text, ids]) };
      if (isReturn) {
        await data(api.POST("/api/v1/payments/{id}/return", { params, body: { day, why: text, slip: ids[0] ?? "" } }));
        return;
      }
      const sent = isRepeat
        ? api.POST("/api/v1/payments/{id}/transfer", { params, body: { day, voucher: text, files: ids } })
        : api.POST("/api/v1/payments/{id}/waiver", { params, body: { ground: movement, why: text, files: ids } });
      await awaitCommand(await data(sent));
    },
    onError: key.failed,
    onSuccess: () => {
      void client.invalidateQueries(); // the case, the desk and the lists have changed
      message.success(isRepeat ? "已登记重新付款。" : "已登记，等待确认。");
      onClose();
    },
  });

  const missing = [
    !day && `请选择${words.day}`,
    isReturn && files.length !== 1 && "请上传一份退票回单",
    isRepeat && needsFile === true && files.length === 0 && "请上传付款凭证",
    isUploading && unfinishedUpload,
    !text.trim() && `请填写${words.text}`,
  ];
  return (
    <Modal open title={words.title} footer={null} onCancel={onClose}>
      <ReasonForm
        id={`${id}-text`}
        className="stack"
        label={words.text}
        maxLength={isRepeat ? 60 : 500}
        value={text}
        onChange={setText}
        missing={missing.filter((sentence) => sentence !== false)}
        mutation={send}
        submit={words.title}
        note={<span className="muted">有权查看本办件的人员均可见，请勿填写账号</span>}
        onSend={() => send.mutateAsync()}
        onCancel={onClose}
      >
        <strong>
          {row.payee} {account} {row.no_sum ?? `${formatYuan(row.fen)} 元`}
        </strong>
        {row.notes && <p>{row.notes.join("；")}</p>}
        <p className="muted">{words.hint}</p>
        {words.day && (
          <Field label={words.day} needed>
            {(field) => <DayInput id={field} value={day} onChange={setDay} />}
          </Field>
        )}
        <div className="field">
          <span id={`${id}-files`}>
            {words.files} {needsFile ? <span className="must">必填</span> : <span className="muted">选填</span>}
          </span>
          <Uploads value={files} onChange={setFiles} onBusy={setUploading} labelledBy={`${id}-files`} />
        </div>
      </ReasonForm>
    </Modal>
  );
}
