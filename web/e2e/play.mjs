// Plays the part of a story that a test is not about, through the API, as the people of the demonstration would.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { cookieOf } from "./sessions.mjs";

/** The hearing asks these; their streets are asked too. */
const communities = {
  "0101": "sq0101.tao",
  "0102": "sq0102.jiang",
  "0103": "sq0103.qi",
  "0201": "sq0201.xie",
  "0202": "sq0202.zou",
};
const day = 24 * 60 * 60_000;
const streets = ["jd01.jin", "jd02.wei"];

export const sample = {
  title: "协助 2026 年秋季小微服务网点摸底登记",
  legal: "年度统计调查项目（文号示例）",
  need: "网点分散在小区内",
  content: "引导调查员入户，说明登记用途",
  term: "temporary",
  start: "2026-11-16",
  end: "2026-12-20",
  communities: Object.keys(communities),
  person_days: 12,
  fen: 960_000,
  payer: "申请单位承担",
  training: "半天培训",
  systems: "仅用申请单位系统",
  demands: { plaque: false, body: false, ledger: false, appraisal: false, system: true },
  impact: "入户不超过 15 分钟",
  exit: "到期自动退出",
  contact: "示例-孙一",
};

/** Asks again, ever more seldom, until there is an answer that is not false; undefined when the time is over. */
export async function soon(ask, limit) {
  const end = Date.now() + limit;
  for (let wait = 100; ; wait = Math.min(2 * wait, 1600)) {
    const answer = await ask();
    if (answer || Date.now() >= end) {
      return answer || undefined;
    }
    await pause(Math.min(wait, end - Date.now()));
  }
}

export class Play {
  #base;

  constructor(base) {
    this.#base = base;
  }

  async ask(login, method, path, body) {
    const headers = { cookie: await cookieOf(this.#base, login) };
    if (method !== "GET") {
      Object.assign(headers, { "Content-Type": "application/json", "Idempotency-Key": randomUUID() });
    }
    const answer = await fetch(`${this.#base}/api/v1${path}`, { method, headers, body: body && JSON.stringify(body) });
    const text = await answer.text();
    assert.ok(answer.ok, `${login} ${method} ${path}: ${answer.status} ${text}`);
    const said = text ? JSON.parse(text) : undefined;
    if (answer.status === 202 && said?.command) {
      await this.#settled(login, said.command);
    }
    return said;
  }

  /** On a busy machine the engine answers after the request has been answered. */
  async #settled(login, command) {
    const ended = await soon(async () => {
      const said = await this.ask(login, "GET", `/commands/${command}`);
      return said.state !== "pending" && said;
    }, 90_000);
    assert.ok(ended, `the command ${command} stays pending`);
    assert.equal(ended.state, "done", ended.reason);
  }

  /** Sends a form with files in somebody's name. */
  async send(login, path, fields) {
    const body = new FormData();
    for (const [name, value] of Object.entries(fields)) {
      body.append(name, value);
    }
    const headers = { cookie: await cookieOf(this.#base, login), "Idempotency-Key": randomUUID() };
    const answer = await fetch(`${this.#base}/api/v1${path}`, { method: "POST", headers, body });
    assert.ok(answer.ok, await answer.clone().text());
    return answer.json();
  }

  /** The id of a new attachment. */
  async paper(login, name = "附件.txt") {
    return (await this.send(login, "/attachments", { file: new File(["附件"], name, { type: "text/plain" }) })).id;
  }

  /** Files an application and returns its number. */
  async file(form = {}) {
    return (await this.ask("tjj.sun", "POST", "/cases", { kind: "admission", form: { ...sample, ...form } })).number;
  }

  /** Answers the task of a stage that is in the person's court. The answer arrives when the page data have it. */
  async answer(login, number, stage, answer, more = {}) {
    const { tasks } = await this.ask(login, "GET", `/cases/${number}`);
    const task = tasks.find((t) => t.stage === stage && t.state === "open" && t.my);
    assert.ok(task, `${login} has no task of ${stage} in ${number}`);
    await this.ask(login, "POST", `/tasks/${task.id}/actions`, { action: "answer", answer, ...more });
  }

  /** Lets days go by until the case has come to a stage: what hangs must hang for its time, and no notice ends on a day off. */
  async comes(login, number, stage) {
    const open = async () =>
      (await this.ask(login, "GET", `/cases/${number}`)).tasks.some((t) => t.stage === stage && t.state === "open");
    for (let left = 40; left > 0; left--) {
      if (await soon(open, 400)) {
        return;
      }
      const { now } = await this.ask("ops.bai", "GET", "/clock");
      await this.ask("ops.bai", "POST", "/clock/jump", { to: new Date(Date.parse(now) + day).toISOString() });
    }
    assert.fail(`${number} does not come to ${stage}`);
  }

  /** An application that has been accepted; its hearing is open. */
  async accepted(form) {
    const number = await this.file(form);
    await this.answer("office.qian", number, "formal-review", "accept", { opinion: "材料齐全，予以受理。" });
    return number;
  }

  /** An application that six bodies review. */
  async reviewed(form = {}) {
    const number = await this.accepted(form);
    for (const login of streets) {
      await this.answer(login, number, "street-hearing", "agree");
    }
    for (const unit of form.communities ?? sample.communities) {
      await this.answer(communities[unit], number, "community-hearing", "agree");
    }
    return number;
  }
}
