import { Button } from "antd";
import "../features/login/login.css";

/** Replaces the console in a frame in which the browser would not keep a session. */
export function FrameBlockedPage() {
  return (
    <main className="login">
      <section className="login-card stack">
        <h1>请在新窗口打开共治</h1>
        <p>浏览器不让嵌在别的网站里的页面保存登录状态（拦截了第三方 Cookie），在这里登录不上。</p>
        <Button type="primary" size="large" block href={window.location.href} target="_blank" rel="noopener">
          在新窗口打开
        </Button>
        <p className="muted" style={{ overflowWrap: "anywhere" }}>
          点了没有反应的，请把这个网址复制到浏览器的地址栏：{window.location.href}
        </p>
      </section>
    </main>
  );
}
