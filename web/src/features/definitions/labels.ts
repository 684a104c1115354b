// The labels of the choices in the procedure editor. The sentences that describe whole steps come from the server.
import { fieldOf, type Placed, placeOf, placesOf } from "./order";
import type { Act, Definition, Field, Line, Naming, Option, Row } from "./types";

export const optionsOf = <T extends string>(words: Record<T, string>): Option<T>[] =>
  (Object.keys(words) as T[]).map((value) => ({ value, label: words[value] }));

export const fieldTypes: Record<Field["type"], string> = {
  text: "单行文字",
  long: "多行文字",
  choice: "单选",
  choices: "多选",
  yes: "勾选",
  number: "数字",
  money: "金额",
  date: "日期",
  phone: "电话",
  id: "身份证号码",
  account: "银行账号",
  rows: "表格",
  unit: "单个单位",
  units: "多个单位",
  file: "上传材料",
};

export const happenedWords = { by_today: "不晚于填写当天", during_stage: "本环节开始之日至填写当天" };

export const endings = { completed: "已办结", rejected: "未通过", refused: "不予受理", withdrawn: "已撤销" };

export const actLabels: Record<Act["do"], string> = {
  start: "起算",
  stop: "结束",
  pause: "暂停",
  resume: "恢复",
  extend: "延长",
};

/** Returns a short title for a step. */
export function titleOf(d: Definition, l: Line): string {
  if (l.ask) {
    return l.ask.title || "未命名的环节";
  }
  if (l.end) {
    return `${endings[l.end.state]}：${l.end.text.replace(/\{[^}]*\}/g, "…").slice(0, 14)}`;
  }
  if (l.clock) {
    return `${actLabels[l.clock.do]}${d.clocks?.find((k) => k.name === l.clock?.clock)?.title ?? "时限"}`;
  }
  const others: [unknown, string][] = [
    [l.show, l.show?.for ? "公示" : "公告"],
    [l.copy, "抄送"],
    [l.call, l.call?.title || "发送至外部系统"],
    [l.issue, `出具文书：${l.issue?.title.replace(/\{[^}]*\}/g, "…").slice(0, 14)}`],
    [l.wait, `等待：${l.wait?.title}`],
    [l.side, "同时办理"],
    [l.each, "各单位分别办理"],
    [l.every, "定期办理"],
    [l.enter, "记入台账"],
    [l.open, l.open?.title || "发起其他事项"],
    [l.go === "back", "本办件继续执行"],
    [l.go, l.when?.length ? "条件跳转" : "跳转"],
  ];
  return others.find(([is]) => is)?.[1] ?? "转入执行";
}

export const lineOptions = (d: Definition, places: Placed[]): Option[] =>
  places.map((p) => ({ value: p.name, label: `${p.no} ${titleOf(d, p.line)}` }));

export const stageOptions = (d: Definition) =>
  lineOptions(
    d,
    placesOf(d).filter((p) => p.line.ask),
  );

export const fieldOptions = (fields: Field[]): Option[] =>
  fields.map((f) => ({ value: f.name, label: f.title || "未命名的字段" }));

export const clockOptions = (d: Definition): Option[] =>
  (d.clocks ?? []).map((k) => ({ value: k.name, label: k.title }));

/** Whom answers give the matter to (派单), each once. Where there are several, the first stage that names one tells them apart. */
export function namedOptions(d: Definition, people?: boolean): Option[] {
  const by = new Map<string, { called: string; stage: string }>();
  for (const { line } of placesOf(d)) {
    for (const { names, label } of line.ask?.answers ?? []) {
      if (names && !by.has(names.as) && (people === undefined || people === Boolean(names.people))) {
        by.set(names.as, { called: assigneeOf(names), stage: `${line.ask?.title}：${label.replace(/…$/, "")}` });
      }
    }
  }
  const shared = (called: string) => [...by.values()].filter((o) => o.called === called).length > 1;
  return [...by].map(([value, { called, stage }]) => ({
    value,
    label: shared(called) ? `${called}（${stage}）` : called,
  }));
}

/** What people call those whom an answer names. */
export const assigneeOf = (names: Naming) => (names.people ? names.title || "选定人员" : "承办单位");

/** All that a condition may say of a field or of a line. */
export function conditionOptions(d: Definition, name: string): Option[] {
  const field = fieldOf(d, name);
  if (field) {
    const choices = field.choices ?? [];
    const groups = new Set(
      choices.flatMap((c) => (c.group && !choices.some((o) => o.title === c.group) ? c.group : [])),
    );
    return field.type === "yes"
      ? [{ value: "yes", label: "已勾选" }]
      : [
          ...[...groups].map((value) => ({ value, label: `${value}（该类全部选项）` })),
          ...choices.map((c) => ({ value: c.title, label: c.title })),
        ];
  }
  const line = placeOf(d, name)?.line;
  if (line?.ask) {
    const answers = line.ask.answers.map((a) => ({ value: a.answer, label: a.label }));
    return [...answers, ...optionsOf({ return: "退回", silent: "到期未答复" })];
  }
  return line?.open ? optionsOf({ completed: "已办结", rejected: "未通过" }) : [];
}

/** Where a procedure stands: what is in force, then what is under way. */
export function statesOf(row: Row): { text: string; tone: "accent" | "yellow" | "grey" }[] {
  const all: ReturnType<typeof statesOf> = [];
  if (row.street) {
    all.push({ text: row.street, tone: "grey" });
  }
  if (row.retired) {
    all.push({ text: "已停用", tone: "grey" });
  } else if (row.version > 0) {
    all.push({ text: `第 ${row.version} 版`, tone: "accent" });
  }
  if (row.proposer) {
    all.push({ text: "待复核", tone: "yellow" });
  } else if (row.drafted) {
    all.push({ text: "草稿", tone: "grey" });
  }
  return all;
}
