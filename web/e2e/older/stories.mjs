// What must work in the oldest browsers. The drill plays it in real ones, and older.spec.mjs in today's Chromium.
import assert from "node:assert/strict";
import { Play, sample } from "../play.mjs";
import { demoPassword } from "../sessions.mjs";
import { organiser, photo, roll, Vote } from "../vote.mjs";

/** Opens a page that asks for a sign-in first. */
async function signIn(tab, login, path, size) {
  await tab.open("/gys");
  await tab.run(async () => {
    await window.fetch("/api/v1/session", { method: "DELETE" });
  });
  await tab.open(path, size);
  if (size !== "phone") {
    await tab.click("a", "密码登录"); // a task's page for the phone has the form at once
  }
  await tab.fill("input[autocomplete=username]", login);
  await tab.fill("input[type=password]", demoPassword);
  await tab.click("button[type=submit]", "登录");
}

async function fileAdmission(tab) {
  await signIn(tab, "tjj.sun", "/launch/admission");
  for (const field of ["start", "end"]) {
    await tab.fill(`#f_${field}`, sample[field]);
    await tab.enter();
  }
  for (const field of ["title", "legal", "need", "content", "person_days", "payer", "exit", "contact"]) {
    await tab.fill(`#f_${field}`, String(sample[field]));
  }
  await tab.fill("#f_fen", "9600");
  await tab.click("button", "全选");
  await tab.see(".draft-status", "已保存");
  await tab.look("form");
  await tab.click("button", "提交申请");
  await tab.see(".case-head", sample.title);
  await tab.look("case");
  await tab.click("[role=tab]", "流程");
  await tab.see(".flow-now");
  await tab.look("flow");
  await tab.click(".case-head a", "打印");
  await tab.see(".doc table", sample.title);
  await tab.look("paper");
}

async function accept(tab, picture) {
  await tab.click(".answer", "受理");
  await tab.fill("#opinion", "材料齐全。");
  await tab.enter();
  await tab.look(picture);
  await tab.click(".act [type=submit]");
}

async function answerAtDesk(tab) {
  const title = "协助核对门牌";
  await new Play(tab.url).file({ title });
  await signIn(tab, "office.qian", "/desk");
  await tab.see(".task", title);
  await tab.look("desk");
  await tab.click(`button[aria-label="办理：${title}"]`);
  await accept(tab, "answer");
  await tab.see(".ant-message-notice", "已办理：受理");
}

async function importRoll(tab) {
  const vote = new Vote(tab.url);
  await vote.propose();
  await signIn(tab, organiser, `/polls/${vote.number}`);
  await tab.click("[role=tab]", "清册");
  await tab.see("button", "选择文件核对");
  await tab.upload(roll());
  await tab.see("button", "确认导入 15 行");
  await tab.look("roll");
  await tab.click("button", "确认导入 15 行");
  await tab.see("button", "查看 15 行");
}

async function answerOnPhone(tab) {
  const play = new Play(tab.url);
  const number = await play.file();
  const { tasks } = await play.ask("office.qian", "GET", `/cases/${number}`);
  await signIn(tab, "office.qian", `/cases/${number}?act=${tasks.find((t) => t.my).id}`, "phone");
  await tab.see(".task-top");
  await accept(tab, "task");
  await tab.see("body", "已提交");
}

async function report(tab) {
  await tab.open("/bs?kind=xw-report&community=0101", "phone");
  await tab.click("button", "开始填写");
  await tab.click("label", "路灯、楼道灯不亮");
  await tab.fill("textarea", "路灯不亮三天了。");
  await tab.click("label", "具体位置");
  await tab.driver.type("3 号楼门口");
  await tab.upload(photo);
  await tab.see("img[alt='第 1 张照片']");
  await tab.look("report");
  await tab.click("button", "提交");
  await tab.see(".r-tracker");
}

async function castBallot(tab) {
  const vote = new Vote(tab.url);
  await vote.propose({ title: "更换单元门", estate: "听雨新苑" });
  await vote.importRoll();
  await vote.open();
  const [code] = await vote.codes();
  await tab.open(`/gs/${vote.number}`, "phone");
  await tab.see("h1", "更换单元门");
  await tab.look("notice");
  await tab.open(`/v#${code}`, "phone");
  await tab.see("button", "不同意");
  await tab.look("ballot");
  await tab.click("button", "不同意");
  await tab.see("h1", "请确认您的选择");
  await tab.look("confirmation");
  await tab.click("button", "确认不同意，提交");
  await tab.see("h1", "您的票已收到");
  const { items } = await vote.ask(organiser, "GET", `/polls/${vote.number}/voters/0001/ballots`);
  assert.equal(items.length, 1);
}

/** Each story with the oldest Chromium that it must work in. The last one moves the clock. */
export const stories = [
  { name: "signs in and files a 准入", play: fileAdmission, chromium: 86 },
  { name: "answers a task at the desk", play: answerAtDesk, chromium: 86 },
  { name: "imports a roll", play: importRoll, chromium: 86 },
  { name: "answers a task on the phone's page", play: answerOnPhone, chromium: 78 },
  { name: "reports a matter with a photo", play: report, chromium: 78 },
  { name: "casts a ballot", play: castBallot, chromium: 78 },
];
