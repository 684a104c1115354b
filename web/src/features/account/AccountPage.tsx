import { App } from "antd";
import { FactorSection } from "./FactorSection";
import { OwnSystems } from "./OwnSystems";
import { PasswordForm } from "./PasswordForm";
import { SessionSection } from "./SessionSection";
import { SignIns } from "./SignIns";
import "./account.css";

export function Component() {
  const { message } = App.useApp();
  return (
    <div className="page account">
      <h1>我的账号</h1>
      <SessionSection />
      <FactorSection />
      <section className="panel panel-pad stack" aria-labelledby="password-title">
        <h2 id="password-title">密码</h2>
        <PasswordForm onChanged={() => message.success("密码已修改，其他设备已退出")} />
      </section>
      <OwnSystems />
      <SignIns />
    </div>
  );
}
