// The secret lookup code (查询码) with which a resident follows a report without an account.

import { fullUrl } from "../../lib/base";
import { plainCode } from "../../lib/votes";

export { plainCode };

/** Returns why a typed code is malformed, if it is. Checking here saves the limited attempts that the server allows. */
export function codeProblem(text: string): string | undefined {
  const code = plainCode(text);
  if (code === "") {
    return "请输入查询码。";
  }
  if (/\D/.test(code)) {
    return "查询码仅含数字，不是带字母的办件编号，请核对。";
  }
  return code.length === 16 ? undefined : `查询码共 16 位，已输入 ${code.length} 位，请核对。`;
}

export function grouped(code: string): string {
  return code.replace(/(.{4})(?=.)/g, "$1 ");
}

/** Returns the link to a report. The code is in the URL fragment, so that it reaches no server log. */
export function linkOf(code: string): string {
  return fullUrl(`/bs#${code}`);
}
