import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Input, Modal } from "antd";
import { useState } from "react";
import { api, once } from "../api/client";
import { errorMessage } from "../api/errors";
import { type Preparation, preparationsKey } from "../api/preparations";

/**
 * The note above a form that an assistant has drafted for a colleague to submit. The colleague sees who wrote it and
 * can return it. The assistant sees why it was returned.
 */
export function PreparationNote({ of: p, onReturned }: { of: Preparation; onReturned: () => void }) {
  if (p.own) {
    return p.state === "returned" ? <Alert type="warning" showIcon title={`${p.signer}退回：${p.reason}`} /> : null;
  }
  return (
    <Alert
      type="info"
      showIcon
      title={`本件由${p.by_name}代拟，请审阅或修改后提交。办理记录将同时记载代拟人和签发人。`}
      action={<ReturnButton of={p} onReturned={onReturned} />}
    />
  );
}

function ReturnButton({ of: p, onReturned }: { of: Preparation; onReturned: () => void }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [open, setOpen] = useState(false);
  const [reason, setReason] = useState("");
  const send = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/preparations/{id}/return", {
        params: { header: once(), path: { id: p.id } },
        body: { reason },
      }),
    onSuccess: () => {
      client.invalidateQueries({ queryKey: preparationsKey });
      client.invalidateQueries({ queryKey: ["case"] });
      message.success(`已退回${p.by_name}`);
      onReturned();
    },
  });
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        退回代拟人
      </Button>
      <Modal
        open={open}
        title={`退回${p.by_name}`}
        okText="退回"
        confirmLoading={send.isPending}
        onOk={() => send.mutate()}
        onCancel={() => setOpen(false)}
      >
        <div className="stack">
          <Input.TextArea
            aria-label="修改要求"
            placeholder="修改要求"
            maxLength={500}
            autoSize={{ minRows: 3 }}
            value={reason}
            onChange={(e) => setReason(e.target.value)}
            onKeyDown={(e) => e.stopPropagation()} // Ctrl + Enter must not submit the answer behind the dialog
          />
          {send.error && <Alert type="warning" showIcon title={errorMessage(send.error)} />}
        </div>
      </Modal>
    </>
  );
}
