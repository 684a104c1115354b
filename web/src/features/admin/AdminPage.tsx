import { Tabs } from "antd";
import { useNavigate, useParams } from "react-router";
import { useMe } from "../../app/session";
import { DocumentTemplates } from "../doctemplates/DocumentTemplates";
import { SystemSection } from "../systems/SystemSection";
import { TemplateSection } from "../templates/TemplateSection";
import { AuditSection } from "./AuditSection";
import { CalendarSection } from "./CalendarSection";
import { ChannelSection } from "./ChannelSection";
import { ConnectionSection } from "./ConnectionSection";
import { PostTypeSection } from "./PostTypeSection";
import { RuleSection } from "./RuleSection";
import { SetupSection } from "./SetupSection";
import { SignInSection } from "./SignInSection";
import { StaffSection } from "./StaffSection";
import { UnitSection } from "./UnitSection";
import { UserSection } from "./UserSection";
import "./admin.css";

const sections = [
  { key: "setup", label: "启用检查", children: <SetupSection /> },
  { key: "users", label: "账号与岗位", children: <UserSection /> },
  { key: "posts", label: "岗位设置", children: <PostTypeSection /> },
  { key: "units", label: "单位", children: <UnitSection /> },
  { key: "staff", label: "批量导入", children: <StaffSection /> },
  { key: "calendars", label: "工作日历", children: <CalendarSection /> },
  { key: "channels", label: "通知渠道", children: <ChannelSection /> },
  { key: "templates", label: "通知模板", children: <TemplateSection /> },
  { key: "documents", label: "文书模板", children: <DocumentTemplates /> },
  { key: "rules", label: "规则包", children: <RuleSection /> },
  { key: "systems", label: "对接系统", children: <SystemSection /> },
  { key: "connections", label: "外部系统", children: <ConnectionSection /> },
  { key: "sign-in", label: "登录规则", children: <SignInSection /> },
];

/** What auditors see in place of it. */
const audited = [{ key: "deeds", label: "管理记录", children: <AuditSection /> }];

export function Component() {
  const navigate = useNavigate();
  const { section = "" } = useParams();
  const mine = useMe().may.audit ? audited : sections;
  return (
    <div className="page">
      <h1>管理</h1>
      <div className="panel admin">
        <Tabs
          activeKey={(mine.find((s) => s.key === section) ?? mine[0])?.key}
          onChange={(key) => navigate(`/admin/${key}`, { replace: true })}
          items={mine.map((item) => ({ ...item, destroyOnHidden: true }))}
        />
      </div>
    </div>
  );
}
