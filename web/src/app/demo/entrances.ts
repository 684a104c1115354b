import { AlertOutlined, ClockCircleOutlined, SendOutlined } from "@ant-design/icons";
import { addDays, type Day } from "../../lib/dates";
import type { Entry } from "./useEnter";

/** An admission that is quick to finish: one community, no money, and a few days of work in the near future. */
function sampleAdmission(today: Day) {
  return {
    title: "社区图书角选址",
    legal: "本年度工作计划（文号示例）",
    need: "社区熟悉居民常去的地方",
    content: "陪同踏勘，提出可以设图书角的位置",
    term: "temporary",
    start: addDays(today, 7),
    end: addDays(today, 8),
    communities: ["0101"],
    person_days: 1,
    fen: 0,
    demands: { plaque: false, body: false, ledger: false, appraisal: false, system: false },
    exit: "到期自动退出",
    contact: "示例-孙一",
  };
}

/** The three uses of the product, each with the person and the page that show it. */
export const entrances = [
  {
    title: "发起一件审批",
    english: "Start an approval and follow it to the end",
    Icon: SendOutlined,
    login: "tjj.sun",
    to: "/launch/admission",
    form: sampleAdmission,
    note: {
      hint: "申请已填好。提交后，可在办件页逐个以办理人的身份继续。",
      english: "The form is filled in. Submit it (提交申请, at the bottom), then continue as each official in turn.",
    },
  },
  {
    title: "看期限提醒",
    english: "Skip ahead and watch the reminders go out",
    Icon: ClockCircleOutlined,
    login: "office.qian",
    to: "/desk",
    note: {
      hint: "点上方的快进按钮，查看系统发出的提醒。",
      english: "Click the button above to skip to the next deadline, and see who is reminded.",
    },
  },
  {
    title: "处理卡住的办件",
    english: "Find a stuck case and get it moving",
    Icon: AlertOutlined,
    login: "ops.bai",
    to: "/ops",
    note: {
      hint: "勾选办件，再点催办或改派。",
      english:
        "Tick a case, then remind its holder (催办) or give it to somebody else (改派). Preview (预览), and confirm (确认).",
    },
  },
];

export const leader: Entry = { login: "jd01.zheng", to: "/overview" };

/** The login of the second person for an operator's irreversible remedies. */
export const inspector = "dc.hua";
