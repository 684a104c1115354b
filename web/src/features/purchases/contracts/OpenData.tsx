import { Button, Form, Input } from "antd";
import { useState } from "react";
import { keys } from "../../../api/keys";
import { useIdempotencyKey } from "../../../api/useIdempotencyKey";
import { CreateModal } from "../../../components/CreateModal";
import { setOpenData, useOpenData } from "./api";

/** Lets a district set the prefix of the ids under which its purchases are published as Open Contracting data. */
export function OpenDataPrefix() {
  const settings = useOpenData().data;
  const [editing, setEditing] = useState<typeof settings>(); // the settings as they were when the dialog opened
  const { header, answered } = useIdempotencyKey();
  if (!settings?.may) {
    return null;
  }
  const save = async ({ prefix }: { prefix: string }) => {
    const body = { prefix: prefix.trim(), revision: editing?.revision };
    await setOpenData(body, header(body));
    answered();
  };
  return (
    <>
      <Button onClick={() => setEditing(settings)}>开放数据前缀</Button>
      {editing && (
        <CreateModal<{ prefix: string }>
          open
          title="开放数据前缀"
          submit="保存"
          initial={{ prefix: editing.prefix }}
          create={save}
          list={keys.contracts()}
          onClose={() => setEditing(undefined)}
        >
          <p className="muted">
            前缀须向 Open Contracting Partnership
            申请，全区仅需设置一次。修改后，本区所有采购在开放数据中的编号将随之变更。
          </p>
          <Form.Item name="prefix" label="前缀" rules={[{ required: true, message: "请填写前缀" }]}>
            <Input maxLength={32} placeholder="ocds-213czf" />
          </Form.Item>
        </CreateModal>
      )}
    </>
  );
}
