// The reports whose codes this phone keeps (我报过的事).

import { read, write } from "./storage";

export interface Mine {
  code: string;
  number: string;
  title: string;
}

/** The newest first. */
export function mine(): Mine[] {
  const all = read<Mine[]>("mine");
  return Array.isArray(all) ? all : [];
}

export function isKept(code: string): boolean {
  return mine().some((m) => m.code === code);
}

export function keep(report: Mine): void {
  const all = mine();
  write("mine", isKept(report.code) ? all.map((m) => (m.code === report.code ? report : m)) : [report, ...all]);
}

export function forget(code: string): void {
  const rest = mine().filter((m) => m.code !== code);
  write("mine", rest.length > 0 ? rest : undefined);
  write("answer", undefined, "sessionStorage");
}
