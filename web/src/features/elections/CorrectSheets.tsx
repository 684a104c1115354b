import { Alert, App, Button, Form, Input, Modal } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { ElectionBallot } from "../../api/types";
import { useCorrect } from "../../api/useCorrect";

/** Proposes a correction (更正) after which the polling stations' counts of an announced result are entered again. */
export function CorrectSheets({ number, ballot }: { number: string; ballot: ElectionBallot }) {
  const [open, setOpen] = useState(false);
  return (
    <div>
      <Button onClick={() => setOpen(true)} aria-label={`更正计票单：第 ${ballot.n} 次投票`}>
        更正计票单
      </Button>
      {open && <ReasonDialog number={number} ballot={ballot.n} onDone={() => setOpen(false)} />}
    </div>
  );
}

function ReasonDialog({ number, ballot, onDone }: { number: string; ballot: number; onDone: () => void }) {
  const [form] = Form.useForm<{ reason: string }>();
  const { message } = App.useApp();
  const propose = useCorrect(number);

  const onSuccess = () => {
    onDone();
    void message.success("更正申请已提交，待街道确认。");
  };
  const send = ({ reason }: { reason: string }) => propose.mutate({ ballot, reason }, { onSuccess });

  return (
    <Modal
      open
      title={`更正第 ${ballot} 次投票的计票单`}
      okText="提出更正"
      confirmLoading={propose.isPending}
      onOk={() => form.submit()}
      onCancel={onDone}
    >
      <p>
        街道确认后，各投票站的计票单由两人重新录入，经监票人确认后重新公布结果，并注明更正前后的数据。原录入记录予以保留。
      </p>
      <p className="muted">后续投票尚未进行的，随即取消；已进行的，在更正改变结果时作废并予公告，否则仍然有效。</p>
      <Form form={form} layout="vertical" onFinish={send}>
        <Form.Item
          name="reason"
          label="理由"
          extra="随更正公告公布"
          rules={[{ required: true, whitespace: true, message: "请写明理由" }]}
        >
          <Input.TextArea rows={3} maxLength={2000} />
        </Form.Item>
      </Form>
      {propose.error && <Alert type="error" showIcon title={errorMessage(propose.error)} />}
    </Modal>
  );
}
