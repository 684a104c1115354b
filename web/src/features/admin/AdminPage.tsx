import { Tabs } from "antd";
import type { ComponentType } from "react";
import { Navigate, useNavigate, useParams } from "react-router";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { PageHead } from "../../components/PageHead";
import { DocumentTemplates } from "../doctemplates/DocumentTemplates";
import { SystemSection } from "../systems/SystemSection";
import { TemplateSection } from "../templates/TemplateSection";
import { AuditSection } from "./AuditSection";
import { CalendarSection } from "./CalendarSection";
import { ChannelSection } from "./ChannelSection";
import { ConnectionSection } from "./ConnectionSection";
import { PostTypeSection } from "./PostTypeSection";
import { RuleSection } from "./RuleSection";
import { SignInSection } from "./SignInSection";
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
  { key: "setup", title: "开始使用", help: "做完这四步，本区就可以办第一件事。", Body: SetupSection },
  { key: "users", title: "账号与岗位", help: "点姓名任职、改联系方式、重置密码或者停用。", Body: UserSection },
  { key: "staff", title: "批量导入", help: "先预演，您确认以前什么都不保存。", Body: StaffSection },
  { key: "posts", title: "岗位设置", help: "按本区的叫法设岗位，再选它承担哪些职责。", Body: PostTypeSection },
  { key: "units", title: "单位", help: "上级能看到下级的办件。点名称改名、划转、合并。", Body: UnitSection },
  { key: "rules", title: "规则包", help: "按本地文件修改期限和限额，另一位同事复核以后生效。", Body: RuleSection },
  {
    key: "calendars",
    title: "工作日历",
    help: "下一年的放假安排公布以后，在这里载入或者更正。",
    Body: CalendarSection,
  },
  {
    key: "documents",
    title: "文书模板",
    help: "下载，用 Word 或 WPS 改好，再上传；已有的文书不变。",
    Body: DocumentTemplates,
  },
  {
    key: "channels",
    title: "通知",
    tab: "渠道",
    help: "站内消息都发；此外每种消息走哪些渠道，在这里为全区设定。",
    Body: ChannelSection,
  },
  {
    key: "templates",
    title: "通知",
    tab: "模板",
    help: "每种通知一份文字，各渠道共用；已经发出的不变。",
    Body: TemplateSection,
  },
  {
    key: "systems",
    title: "系统对接",
    tab: "接入",
    help: "其他系统凭令牌发起、查看办件，接收进展。",
    Body: SystemSection,
  },
  {
    key: "connections",
    title: "系统对接",
    tab: "发出",
    help: "登记以后，本区设计的事项可以发给外部系统，等它答复。",
    Body: ConnectionSection,
  },
  { key: "sign-in", title: "登录规则", help: "对本平台所有账号的登录要求。", Body: SignInSection },
];

/** What auditors see in place of them. */
const audited: Section[] = [
  { key: "deeds", title: "管理记录", help: "办件以外做过的事，只增不改；密码和密钥不在其中。", Body: AuditSection },
];

/** An administrator begins on these pages and not on the desk, so they show the work that belongs to no case. */
const sectionsWithWork = ["setup", "users"];

export function Component() {
  const navigate = useNavigate();
  const { section } = useParams();
  const me = useMe();
  const mine = me.may.audit ? audited : sections;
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
