import type { ProcedureCard } from "../../api/types";
import { lookUpKind } from "../../lib/kinds";

type Card = Pick<ProcedureCard, "kind" | "name" | "summary">;

export const mainGroup = "主要事项";
const daily = "日常事务";
const concerning = "在相关办件中发起";

/** The groups of the built-in procedures. All others, such as a district's own, are daily work. */
const builtIn: Record<string, string[]> = {
  [mainGroup]: ["admission", "consent", "election", "purchase"],
  [daily]: ["small-purchase", "refusal", "grant", "convention", "revision"],
  换届和任免: ["election-programme", "party", "by-election", "recall", "departure", "election-postponement"],
  [concerning]: ["purchase-inquiry", "purchase-challenge", "election-complaint", "election-void"],
};

/** What the procedures that come with the product are for, in few enough words to fit a tile. */
const phrases: Record<string, string> = {
  admission: "申请由社区协助一项工作",
  consent: "请居民表决加装电梯等改造",
  election: "部署一个社区的换届选举",
  purchase: "采购达到限额的服务",
  "small-purchase": "购买限额以下的货物或服务",
  refusal: "拒绝未经准入的工作",
  grant: "征集并资助公益项目",
  convention: "起草并表决公约文本",
  revision: "修订并公布新版清单",
  "election-programme": "统一部署多个社区换届",
  party: "选举社区党组织",
  "by-election": "补选出缺的成员",
  recall: "登记居民的联名要求",
  departure: "登记辞职或职务终止",
  "election-postponement": "请示推迟换届",
  "purchase-inquiry": "登记供应商的询问",
  "purchase-challenge": "登记供应商的质疑",
  "purchase-complaint": "登记供应商的投诉",
  "election-complaint": "登记对选举结果的申诉",
  "election-void": "认定违反程序的选举无效",
  allowance: "为高龄老人申请津贴",
  appraisal: "组织书记述职并评议",
  assembly: "筹备成立业主大会",
  claim: "凭票据报销街道经费",
  conference: "召集多个单位共同议事",
  deliberation: "与居民商定公共事务",
  expenses: "凭票据报销居委会经费",
  fund: "使用惠民资金实施项目",
  leave: "申请休假或补办手续",
  lift: "申请为住宅加装电梯",
  major: "向上级报告重要情况",
  matching: "为社区需求匹配资源",
  membership: "办理从申请入党到转正",
  pairing: "与单位党组织结对",
  recruitment: "报送岗位需求",
  relief: "为困难居民申请一次性救助",
  report: "登记居民反映的问题",
  resolution: "议定并公开社区重大事项",
  subsistence: "为困难家庭申请低保",
  survey: "向居民发放无记名问卷",
  transfer: "转出党员的组织关系",
};

/** The phrase on a procedure's tile. A district's own procedure has the first clause of its summary. */
export function phraseOf(card: Card): string {
  return lookUpKind(phrases, card.kind) ?? card.summary.split(/[：，；。]/)[0] ?? "";
}

/**
 * Sorts procedures into their groups and keeps those in which every word of a search occurs. Empty groups are left out.
 * Only a search finds the procedures that start from the case which they concern.
 */
export function grouped<C extends Card>(cards: C[], search: string): { title: string; cards: C[] }[] {
  const words = search.toLowerCase().split(/\s+/);
  const others = cards.filter((c) => !Object.values(builtIn).some((kinds) => kinds.includes(c.kind)));
  const matches = (title: string, c: C) =>
    words.every((word) => `${title} ${c.name} ${phraseOf(c)} ${c.summary}`.toLowerCase().includes(word));

  return Object.entries(builtIn)
    .filter(([title]) => search || title !== concerning)
    .map(([title, kinds]) => {
      const own = kinds.flatMap((kind) => cards.filter((c) => c.kind === kind));
      return { title, cards: [...own, ...(title === daily ? others : [])].filter((c) => matches(title, c)) };
    })
    .filter((group) => group.cards.length > 0);
}
