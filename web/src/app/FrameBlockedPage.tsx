import { Button } from "antd";
import "../features/login/login.css";

/** Replaces the console in a frame in which the browser would not keep a session. */
export function FrameBlockedPage() {
  return (
    <main className="login">
      <section className="login-card stack">
        <h1>请在新窗口打开共治</h1>
        <p>浏览器已拦截第三方 Cookie，嵌入其他网站的页面无法保存登录状态，因此无法在此登录。</p>
        <Button type="primary" size="large" block href={window.location.href} target="_blank" rel="noopener">
          在新窗口打开
        </Button>
        <p className="muted" style={{ overflowWrap: "anywhere" }}>
          如点击后无响应，请将以下网址复制到浏览器的地址栏：{window.location.href}
        </p>
      </section>
    </main>
  );
}
