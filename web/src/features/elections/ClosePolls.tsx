import { Alert, Button, Form, Modal, Popconfirm } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { ElectionBallot } from "../../api/types";
import { useWriteOrStay } from "../../api/useWrite";
import { NumberInput } from "../../components/NumberInput";
import { moment } from "../../lib/dates";

/** Records that everybody has voted, so that the count can begin before the announced hour. */
export function ClosePolls({ number, ballot }: { number: string; ballot: ElectionBallot }) {
  const [open, setOpen] = useState(false);
  return (
    <div className="row">
      <span className="muted">名单所列 {ballot.voters} 人（居民代表会议为到会代表）均已投票的，可提前结束投票：</span>
      <Button onClick={() => setOpen(true)}>登记投票结束</Button>
      {open && <CloseDialog number={number} ballot={ballot.n} onCancel={() => setOpen(false)} />}
    </div>
  );
}

function CloseDialog({ number, ballot, onCancel }: { number: string; ballot: number; onCancel: () => void }) {
  const [form] = Form.useForm<{ issued: number }>();
  const close = useWriteOrStay(keys.election(number), (body: { issued: number }) =>
    data(
      api.PUT("/api/v1/elections/{number}/ballots/{ballot}/close", {
        params: { path: { number, ballot }, header: once() },
        body,
      }),
    ),
  );
  return (
    <Modal
      open
      title="登记投票结束"
      okText="均已投票，开始计票"
      confirmLoading={close.isPending}
      onOk={() => form.submit()}
      onCancel={onCancel}
    >
      <Form form={form} layout="vertical" onFinish={(body) => close.mutate(body)}>
        <Form.Item name="issued" label="各投票站发出的选票总数" rules={[{ required: true, message: "请填写张数" }]}>
          <NumberInput min={1} />
        </Form.Item>
      </Form>
      {close.error && <Alert type="error" showIcon title={errorMessage(close.error)} />}
    </Modal>
  );
}

/** Who has closed the polls early, whether the count sheets contradict that, and the button that takes it back. */
export function EarlyClose({ number, ballot }: { number: string; ballot: ElectionBallot }) {
  const reopen = useWriteOrStay(keys.election(number), () =>
    data(
      api.DELETE("/api/v1/elections/{number}/ballots/{ballot}/close", {
        params: { path: { number, ballot: ballot.n }, header: once() },
      }),
    ),
  );
  if (!ballot.closed_early) return null;
  return (
    <>
      <div className="row">
        <span>
          {ballot.closed_early.name}在 {moment(ballot.closed_early.at)} 登记投票提前结束。
        </span>
        {ballot.may_reopen && (
          <Popconfirm
            title="已录入的计票单将作废，须在投票结束后重新录入。"
            okText="继续投票"
            onConfirm={() => reopen.mutate()}
          >
            <Button loading={reopen.isPending}>撤销登记，继续投票</Button>
          </Popconfirm>
        )}
      </div>
      {ballot.close_doubt && <Alert type="warning" showIcon title={ballot.close_doubt} />}
      {reopen.error && <Alert type="error" showIcon title={errorMessage(reopen.error)} />}
    </>
  );
}
