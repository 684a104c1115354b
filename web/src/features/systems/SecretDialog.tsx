import { Alert, App, Button, Modal } from "antd";
import { copied } from "../../lib/clipboard";

export interface Secret {
  title: string;
  text: string;
  hint: string;
}

/** Shows a token or a signing secret, which the server returns only once. Only its button closes it. */
export function SecretDialog({ of, onDone }: { of: Secret; onDone: () => void }) {
  const { message } = App.useApp();
  const copy = async () =>
    (await copied(of.text)) ? message.success("已复制") : message.warning("浏览器不允许复制，请选中后手动复制。");
  return (
    <Modal
      open
      title={of.title}
      closable={false}
      keyboard={false}
      footer={
        <div className="row">
          <Button onClick={copy}>复制</Button>
          <Button type="primary" onClick={onDone}>
            我已保存
          </Button>
        </div>
      }
    >
      <div className="stack">
        <Alert type="warning" showIcon title="仅显示一次" description={of.hint} />
        <code className="system-secret">{of.text}</code>
      </div>
    </Modal>
  );
}
