import { Button } from "antd";
import type { Me } from "../../api/types";
import { useSignOut } from "../../app/session";
import { FactorSetup } from "./FactorSetup";
import { PasswordForm } from "./PasswordForm";
import "../login/login.css";
import "./account.css";

/**
 * The page that users must complete before any other, to choose their own password or to set up a required second
 * factor.
 */
export default function AccountSetupPage({ what, onDone }: { what: Me["first"]; onDone: () => void }) {
  const signOut = useSignOut();
  const password = what === "password";
  return (
    <main className="login">
      <section className="login-card first-card stack">
        <h1>{password ? "请先修改密码" : "请先设置动态口令"}</h1>
        <p>
          {password
            ? "当前密码由管理员设置或已过期。"
            : "您的岗位登录时除密码外，还须输入手机上的 6 位动态口令（每 30 秒更新）。设置约需一分钟。"}
        </p>
        {password ? <PasswordForm onChanged={onDone} /> : <FactorSetup onDone={onDone} />}
        <div>
          <Button type="link" className="first-out" onClick={() => void signOut()}>
            退出登录
          </Button>
        </div>
      </section>
    </main>
  );
}
