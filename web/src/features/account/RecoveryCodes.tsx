import { Alert, App, Button } from "antd";
import { copied } from "../../lib/clipboard";

/** Shows the single-use codes that replace a lost second factor. They cannot be shown again later. */
export function RecoveryCodes({ codes, onDone }: { codes: string[]; onDone: () => void }) {
  const { message } = App.useApp();
  const shown = codes.map((c) => `${c.slice(0, 5)}-${c.slice(5)}`);
  const copy = async () => {
    if (await copied(shown.join("\n"))) {
      message.success("已复制");
    } else {
      message.warning("浏览器不允许复制，请手动抄录。");
    }
  };
  return (
    <section className="stack" aria-label="恢复码">
      <Alert
        type="warning"
        showIcon
        title="请抄录或打印恢复码，并妥善保管"
        description="手机丢失时，可使用恢复码代替动态口令登录，每个恢复码限用一次。离开本页后不再显示。"
      />
      <ul className="recovery-codes">
        {shown.map((c) => (
          <li key={c}>{c}</li>
        ))}
      </ul>
      <div className="row">
        <Button onClick={copy}>复制</Button>
        <Button type="primary" onClick={onDone}>
          我已保存
        </Button>
      </div>
    </section>
  );
}
