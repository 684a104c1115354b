import { Tabs } from "antd";
import type { ComponentType } from "react";
import { Navigate, useNavigate, useParams } from "react-router";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { PageHead } from "../../components/PageHead";
import { DocumentTemplates } from "../doctemplates/DocumentTemplates";
import { SystemSection } from "../systems/SystemSection";
import { TemplateSection } from "../templates/TemplateSection";
import { AccountChecks } from "./AccountChecks";
import { AuditSection } from "./AuditSection";
import { CalendarSection } from "./CalendarSection";
import { ChannelSection } from "./ChannelSection";
import { ConnectionSection } from "./ConnectionSection";
import { PhraseSection } from "./PhraseSection";
import { PostTypeSection } from "./PostTypeSection";
import { RuleSection } from "./RuleSection";
import { SignInSection } from "./SignInSection";
import { SiteSection } from "./SiteSection";
import { StaffSection } from "./StaffSection";
import { SetupSection } from "./setup/SetupSection";
import { UnitSection } from "./UnitSection";
import { UserSection } from "./UserSection";
import "./admin.css";

/** The page at /admin/<key>. Sections with the same title are the tabs of one page. */
interface Section {
  key: string;
  title: string;
  tab?: string;
  help: string;
  Body: ComponentType;
}

const sections: Section[] = [
  { key: "setup", title: "开始使用", help: "完成以下四步后，本区即可开始办理事项。", Body: SetupSection },
  { key: "users", title: "账号与岗位", help: "点击姓名可安排任职、修改联系方式、重置密码或停用。", Body: UserSection },
  { key: "staff", title: "批量导入", help: "导入前先预览，确认后保存。", Body: StaffSection },
  { key: "posts", title: "岗位设置", help: "按本区的岗位名称设置岗位，并配置职责。", Body: PostTypeSection },
  { key: "units", title: "单位", help: "上级可查看下级的办件。点击名称可更名、划转、合并。", Body: UnitSection },
  { key: "rules", title: "规则配置", help: "按本地规定修改期限和限额，经他人复核后生效。", Body: RuleSection },
  {
    key: "calendars",
    title: "工作日历",
    help: "下一年度放假安排公布后，可在此载入或更正。",
    Body: CalendarSection,
  },
  {
    key: "documents",
    title: "文书模板",
    help: "下载后用 Word 或 WPS 修改并上传，不影响已有文书。",
    Body: DocumentTemplates,
  },
  {
    key: "channels",
    title: "通知",
    tab: "渠道",
    help: "站内消息始终发送，其他渠道在此为全区统一设置。",
    Body: ChannelSection,
  },
  {
    key: "templates",
    title: "通知",
    tab: "模板",
    help: "各渠道共用通知模板，修改不影响已发出的通知。",
    Body: TemplateSection,
  },
  {
    key: "systems",
    title: "系统对接",
    tab: "外部接入",
    help: "其他系统可凭令牌发起、查看办件，并接收办理进展。",
    Body: SystemSection,
  },
  {
    key: "connections",
    title: "系统对接",
    tab: "对外发送",
    help: "登记外部系统后，本区自定义事项可向外部系统发送办件并接收答复。",
    Body: ConnectionSection,
  },
  { key: "sign-in", title: "登录规则", help: "以下登录规则适用于本平台所有账号。", Body: SignInSection },
  { key: "site", title: "网站信息", help: "显示在公开页面和登录页的底部，未填写的项目不显示。", Body: SiteSection },
  {
    key: "phrase",
    title: "恢复口令",
    help: "恢复口令用于打开备份，遗失或泄露时请更换。更换前的备份仍使用原口令。",
    Body: PhraseSection,
  },
];

/** What auditors see in place of them. */
const audited: Section[] = [
  {
    key: "deeds",
    title: "操作日志",
    help: "记录登录、管理、查阅、打印和导出等操作，不可修改，不含密码和密钥。",
    Body: AuditSection,
  },
];

/** Administrators, auditors and operators all have this one. */
const checks: Section = {
  key: "checks",
  title: "身份核实",
  help: "请向账号持有人核实：当前密码由其自行设置，且可正常登录。",
  Body: AccountChecks,
};

/** An administrator begins on these pages and not on the desk, so they show the work that belongs to no case. */
const sectionsWithWork = ["setup", "users"];

export function Component() {
  const navigate = useNavigate();
  const { section } = useParams();
  const me = useMe();
  const mine = [...(me.may.audit ? audited : sections), checks];
  const shown = mine.find((s) => s.key === section);
  if (!shown) {
    return <Navigate to={`/admin/${mine[0]?.key}`} replace />;
  }
  const tabs = mine.filter((s) => s.title === shown.title);
  return (
    <div className="page">
      <PageHead title={shown.title} help={shown.help} />
      {sectionsWithWork.includes(shown.key) && <Slot name="accountPanels" props={{ me }} />}
      <div className="panel admin">
        {tabs.length > 1 ? (
          <Tabs
            activeKey={shown.key}
            onChange={(key) => navigate(`/admin/${key}`, { replace: true })}
            items={tabs.map(({ key, tab, Body }) => ({ key, label: tab, children: <Body />, destroyOnHidden: true }))}
          />
        ) : (
          <shown.Body />
        )}
      </div>
    </div>
  );
}
