// The code (查询码) with which a resident follows his report.

import { fullUrl } from "../../lib/base";
import { plainCode } from "../../lib/votes";

export { plainCode };

/** Why a typed code cannot be one. Mistakes that need no server cost none of the tries that it allows. */
export function codeProblem(text: string): string | undefined {
  const code = plainCode(text);
  if (code === "") {
    return "请输入查询码。";
  }
  if (/\D/.test(code)) {
    return "查询码只有数字，不是带字母的办件编号。请再看一遍。";
  }
  return code.length === 16 ? undefined : `查询码共 16 位，现在是 ${code.length} 位。请再看一遍。`;
}

export function grouped(code: string): string {
  return code.replace(/(.{4})(?=.)/g, "$1 ");
}

/** The code stands behind #, which a browser sends to no server and no log. */
export function linkOf(code: string): string {
  return fullUrl(`/bs#${code}`);
}
