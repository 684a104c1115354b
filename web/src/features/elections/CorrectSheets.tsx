import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Form, Input, Modal } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { ElectionBallot } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";

/** Proposes the correction (更正) that has the count sheets of an announced ballot entered again. */
export function CorrectSheets({ number, ballot }: { number: string; ballot: ElectionBallot }) {
  const [open, setOpen] = useState(false);
  const [form] = Form.useForm<{ reason: string }>();
  const { message } = App.useApp();
  const client = useQueryClient();
  const { header, answered } = useIdempotencyKey();
  const propose = useMutation({
    mutationFn: (reason: string) => {
      const body = { ballot: ballot.n, reason };
      return data(
        api.POST("/api/v1/cases/{number}/corrections", { params: { path: { number }, header: header(body) }, body }),
      );
    },
    onSuccess: () => {
      answered();
      setOpen(false);
      void message.success("已经提出，等街道确认。");
      return client.invalidateQueries();
    },
  });
  return (
    <div>
      <Button onClick={() => setOpen(true)} aria-label={`更正计票单：第 ${ballot.n} 次投票`}>
        更正计票单
      </Button>
      <Modal
        open={open}
        title={`更正第 ${ballot.n} 次投票的计票单`}
        okText="提出更正"
        cancelText="取消"
        confirmLoading={propose.isPending}
        onOk={() => form.submit()}
        onCancel={() => setOpen(false)}
      >
        <p>街道确认以后，各投票站的计票单由两个人重新录入，监票人确认，结果重新公布。原来的录入记录保留。</p>
        <p className="muted">此后还没有使用的投票随即取消；已经使用的，结果不变就仍然有效，结果改变就公告作废。</p>
        <Form form={form} layout="vertical" onFinish={({ reason }) => propose.mutate(reason)}>
          <Form.Item name="reason" label="理由" rules={[{ required: true, whitespace: true, message: "请写明理由" }]}>
            <Input.TextArea rows={3} maxLength={2000} />
          </Form.Item>
        </Form>
        {propose.error && <Alert type="error" showIcon title={errorMessage(propose.error)} />}
      </Modal>
    </div>
  );
}
