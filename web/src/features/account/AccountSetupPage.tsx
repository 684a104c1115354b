import { Button } from "antd";
import type { Me } from "../../api/types";
import { useSignOut } from "../../app/session";
import { FactorSetup } from "./FactorSetup";
import { PasswordForm } from "./PasswordForm";
import { PhraseSetup } from "./PhraseSetup";
import "../login/login.css";
import "./account.css";

interface Props {
  what: NonNullable<Me["first"]> | "phrase";
  onDone: () => void;
  onPostpone: () => void;
}

const steps = {
  password: { title: "请先修改密码", why: "当前密码由管理员设置或已过期。" },
  factor: {
    title: "请先设置动态口令",
    why: "您的岗位登录时除密码外，还须输入手机上的 6 位动态口令（每 30 秒更新）。设置约需一分钟。",
  },
  phrase: { title: "请先抄录恢复口令", why: "确认口令后，系统每天自动备份，并用该口令加密。" },
};

/**
 * The page that users must complete before any other: to choose their own password, to set up a required second
 * factor, or, as an administrator, to write down the recovery phrase of the backups.
 */
export default function AccountSetupPage({ what, onDone, onPostpone }: Props) {
  const signOut = useSignOut();
  return (
    <main className="login">
      <section className="login-card first-card stack">
        <h1>{steps[what].title}</h1>
        <p>{steps[what].why}</p>
        {what === "password" && <PasswordForm onChanged={onDone} />}
        {what === "factor" && <FactorSetup onDone={onDone} />}
        {what === "phrase" && <PhraseSetup onDone={onDone} onPostpone={onPostpone} />}
        <div>
          <Button type="link" className="first-out" onClick={() => void signOut()}>
            退出登录
          </Button>
        </div>
      </section>
    </main>
  );
}
