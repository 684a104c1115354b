// Words and numbers of votes. Heads and areas are integers (areas in 0.01 m²); a share is never a float: it is compared
// and rounded down with big integers, and shown beside its fraction.

import type { Labels, Schemas } from "../api/types";

export const choiceLabels: Labels<Schemas["VoteInput"]["choice"]> = { yes: "同意", no: "不同意", abstain: "弃权" };
export const channelLabels: Labels<Schemas["ChannelCount"]["channel"]> = { web: "网上", paper: "纸质", door: "入户" };
export const pollKindLabels: Record<string, string> = {
  OWNER_278: "业主共同决定",
  RESIDENT_POLL: "居民表决",
  UNIT_LIFT: "单元加装电梯",
};
export const pollStates: Labels<Schemas["PollRow"]["state"], [string, string]> = {
  preparing: ["准备中", "grey"],
  open: ["表决中", "accent"],
  closed: ["已截止，待计票", "yellow"],
  counted: ["已计票，待确定", "accent"],
  final: ["结果已确定", "grey"],
  void: ["已作废", "grey"],
};

/** The labels for whether a vote can still pass; «!» marks a certain outcome. */
export const chanceLabels: Record<string, [string, string]> = {
  waiting: ["尚未开始", "grey"],
  open: ["仍可能通过", "accent"],
  passes: ["按当前票数可通过", "accent"],
  "passes!": ["已确定达到通过比例", "accent"],
  fails: ["按当前票数无法通过", "yellow"],
  "fails!": ["已确定无法通过", "yellow"],
  over: ["等待结果", "grey"],
  "over!": ["票数不再变动", "grey"],
};

/** The unit in which voters are counted: persons for owners and residents, 户 for households. */
export function headUnit(counting: string | undefined): string {
  return counting === "household" ? "户" : "人";
}

/** Formats a building, which a roll gives as a bare number or as a name. */
export function formatBuilding(building: string): string {
  return /^\d+$/.test(building) ? `${building} 号楼` : building || "未注明楼号";
}

/** The title of a vote, prefixed with its estate unless it already names it. */
export function formatProject(p: { estate: string; title: string }): string {
  return p.title.includes(p.estate) ? p.title : `${p.estate} ${p.title}`;
}

/** Who votes on a voter's behalf, such as a chosen joint owner or a guardian, if the names do not show it. */
export function formatSpeaker(v: { names: string[]; speaker?: string }): string {
  return v.speaker && !(v.names.length === 1 && v.names[0] === v.speaker) ? `（由 ${v.speaker} 表决）` : "";
}

/** Formats 1234567 as 1,234,567. */
export function grouped(n: number): string {
  return String(Math.trunc(n)).replace(/\B(?=(\d{3})+(?!\d))/g, ",");
}

/** Formats an area given in 0.01 m²: 5,440.00. */
export function squareMetres(area: number): string {
  const digits = String(Math.abs(Math.trunc(area))).padStart(3, "0");
  return `${area < 0 ? "-" : ""}${grouped(Number(digits.slice(0, -2)))}.${digits.slice(-2)}`;
}

/** Formats a head count or an area, without its unit. */
export function amount(measure: string, n: number): string {
  return measure === "area" ? squareMetres(n) : grouped(n);
}

/** Formats a percentage, rounded down to two decimals: 66.66%. A dash if the total is zero. */
export function percentFloor(part: number, whole: number): string {
  if (whole <= 0 || part < 0) {
    return "—";
  }
  const points = (BigInt(part) * BigInt(10_000)) / BigInt(whole);
  return `${points / BigInt(100)}.${String(points % BigInt(100)).padStart(2, "0")}%`;
}

/**
 * Whether a number is the server's marker for an unreachable threshold: the largest 64-bit integer, which a JSON number
 * cannot hold exactly.
 */
export function unreachable(n: number): boolean {
  return n > Number.MAX_SAFE_INTEGER;
}

/** Formats a personal code in groups: 4-4-4-4. */
export function groupedCode(code: string): string {
  return (plainCode(code).match(/.{1,4}/g) ?? []).join("-");
}

/** Normalises a typed code: ignores spaces, dashes and case, and reads letters that resemble digits as digits. */
export function plainCode(text: string): string {
  return text
    .replace(/[\uff01-\uff5e]/g, (c) => String.fromCharCode(c.charCodeAt(0) - 0xfee0))
    .toUpperCase()
    .replace(/[\s\-\u2010-\u2015\u3000]/g, "")
    .replace(/O/g, "0")
    .replace(/[IL]/g, "1");
}

const codeLength = 16;

/** Validates a typed code and returns the error message, if any. Crockford's alphabet has no I, L, O or U. */
export function codeProblem(text: string): string | undefined {
  const code = plainCode(text);
  if (code.length === 0) {
    return "请输入投票码。";
  }
  const strange = /[^0-9A-HJKMNP-TV-Z]/.exec(code);
  if (strange) {
    return `投票码不含「${strange[0]}」，请对照信件核对。`;
  }
  if (code.length !== codeLength) {
    return `投票码共 ${codeLength} 位，已输入 ${code.length} 位，请对照信件核对。`;
  }
  return undefined;
}

/** Normalises a typed or scanned voter number: «12» and «CS-2026-000731#0012» both give 0012. */
export function voterNumber(text: string): string {
  const typed = text
    .slice(text.lastIndexOf("#") + 1)
    .replace(/[\uff10-\uff19]/g, (c) => String.fromCharCode(c.charCodeAt(0) - 0xfee0));
  const digits = typed.trim();
  return /^\d{1,3}$/.test(digits) ? digits.padStart(4, "0") : digits;
}

/** Parses «5,440.00» m² as 544000. Undefined if it is not a valid area. */
export function parseArea(input: string): number | undefined {
  const match = /^(\d{1,3}(?:,\d{3})+|\d{1,11})(?:\.(\d{0,2}))?$/.exec(input.trim());
  return match ? Number(`${(match[1] ?? "").replace(/,/g, "")}${(match[2] ?? "").padEnd(2, "0")}`) : undefined;
}

/** Returns the link that dials a telephone number, or undefined if the number is missing or masked. */
export function dialLink(phone?: string): string | undefined {
  return phone && /^[\d -]{7,}$/.test(phone) ? `tel:${phone.replace(/ /g, "")}` : undefined;
}
