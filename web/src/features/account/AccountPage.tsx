import { useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { keys } from "../../api/keys";
import { PageHead } from "../../components/PageHead";
import { FactorSection } from "./FactorSection";
import { OwnSystems } from "./OwnSystems";
import { PasswordForm } from "./PasswordForm";
import { SessionSection } from "./SessionSection";
import { SignIns } from "./SignIns";
import "./account.css";

export function Component() {
  const { message } = App.useApp();
  const client = useQueryClient();
  const onPasswordChanged = () => {
    message.success("密码已修改，其他设备已退出登录");
    void client.invalidateQueries({ queryKey: keys.sessions });
  };
  return (
    <div className="page account">
      <PageHead title="我的账号" help="修改密码，设置动态口令，查看登录记录。" />
      <SessionSection />
      <FactorSection />
      <section className="panel panel-pad stack" aria-labelledby="password-title">
        <h2 id="password-title">密码</h2>
        <PasswordForm quiet onChanged={onPasswordChanged} />
      </section>
      <OwnSystems />
      <SignIns />
    </div>
  );
}
