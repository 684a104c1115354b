// Every template of the library is filed and answered to its end through the console's forms. The cases run side by
// side, and the clock moves when all of them wait. The API only publishes, tells who is next and holds the owners' votes.
import assert from "node:assert/strict";
import { it } from "node:test";
import { serving } from "./browser.mjs";
import { answer, begin, cardOf, file } from "./forms.mjs";
import { Play, soon } from "./play.mjs";
import { cookieOf } from "./sessions.mjs";
import { roll, Vote } from "./vote.mjs";
import { rowsOf } from "./workbook.mjs";

const director = "sq0101.tao";
const secretary = "sq0101.jing";
const office = "jd01.jin";
const party = "jd01.dang";
const operator = "ops.bai";

const account = { bank: "中国银行第2支行", account: "6216610100001234567" };
const moved = { bank: "杭州银行", account: "6230910100007654321" };
/** The values that all templates share. */
const common = {
  payee: "丁一",
  ...account,
  bank_account: account.account,
  new_bank: moved.bank,
  new_account: moved.account,
};
const row = (payee, to, yuan) => [payee, to.bank, to.account, yuan];
const claim = (number) => ({ receipts: { number, amount: 320.5 } });

/**
 * How each template is played. `by` files it. `values` are those of the fields for which the usual ones will not do.
 * `answers` has the answers of a stage round by round, where they are not its first. `after` names the stage that the
 * filer begins after a round of another. `paid` are the rows that the 发放表 has as due before each payment.
 */
const plays = {
  allowance: {
    by: director,
    values: { elder: "李秀英", card: cardOf("1942-03-04") },
    after: { first_pay: { 1: "变更账号" } },
    answers: { alive: ["same", "gone"] },
    paid: [row("李秀英", account, "100"), row("李秀英", moved, "200")],
  },
  appraisal: { by: party },
  assembly: { by: director, values: { estate: "槐荫花园" } },
  claim: { by: office, values: claim("1001"), paid: [row("丁一", account, "320.5")] },
  conference: { by: party, values: { for_departments: true, for_places: true } },
  deliberation: { by: director },
  expenses: { by: "wg0101.gu", values: claim("1002"), paid: [row("丁一", account, "320.5")] },
  fund: { by: secretary, paid: [row("丁一", account, "100")] },
  leave: { by: office },
  lift: { by: director, values: { building: "槐荫里 1 栋 1 单元" } },
  major: { by: secretary },
  matching: { by: director },
  membership: { by: secretary },
  pairing: { by: secretary, values: { term: "2 年" }, answers: { renewal: ["keep", "dissolve"] } },
  recruitment: { by: office },
  relief: {
    by: director,
    values: { applicant: "王五", pressing: true, advanced: 1000, amount: 1800 },
    after: { small: { 1: "变更账号" } },
    paid: [row("王五", moved, "800")],
  },
  report: { by: "cy.ye", values: { phone: "13900000000" } },
  resolution: { by: secretary },
  simple: { by: director },
  subsistence: {
    by: director,
    values: { applicant: "赵六", household: { name: "赵六" }, standard: 900, verified: 250 },
    after: { monthly_pay: { 1: "变更账号", 13: "登记家庭变化" } },
    answers: { readjust: ["stop"] },
    paid: [row("赵六", account, "650"), ...Array(12).fill(row("赵六", moved, "650"))],
  },
  survey: { by: office },
  transfer: { by: secretary },
};

let play;
let people;

const at = serving(async (url) => {
  play = new Play(url);
  people = await play.ask(operator, "GET", "/demo/accounts");
});

const read = (number, login = operator) => play.ask(login, "GET", `/cases/${number}`);
const clock = async () => Date.parse((await play.ask(operator, "GET", "/clock")).now);
const loginOf = ({ user, unit, role }) => user ?? people.find((a) => a.unit === unit && a.role === role).login;

/** Returns the district's procedure of a template, which it publishes unless the demonstration has. */
async function publish(template, published) {
  const ask = (path, body) => play.ask("admin.shui", "POST", `/definitions${path}`, body);
  const own = published.find((p) => p.template === template || p.kind === `xw-${template}`);
  if (own) {
    assert.deepEqual(own.outdated ?? [], [], "the demonstration has an outdated copy");
    return play.ask("admin.shui", "GET", `/definitions/${own.kind}`);
  }

  const { kind, revision } = await ask("", { template });
  const unlessBusy = (error) => assert.match(error.message, /definition\.rehearsing|server\.timeout/);
  const proposed = await soon(() => ask(`/${kind}/versions`, { revision }).catch(unlessBusy), 300_000);
  return play.ask(operator, "POST", `/definitions/${kind}/review`, { revision: proposed.revision, agree: true });
}

/** Returns the payee, bank, account and sum that the 发放表 asks a payer to pay in a case. */
async function readDuePayments(login, number) {
  const exported = await fetch(`${at.url}/api/v1/documents/payout-list.xlsx`, {
    method: "POST",
    headers: { cookie: await cookieOf(at.url, login), "Content-Type": "application/json" },
    body: JSON.stringify({ cases: [number] }),
  });
  assert.ok(exported.ok, await exported.clone().text());
  return rowsOf(Buffer.from(await exported.arrayBuffer()))
    .filter((r) => r.办件编号 === number && r.状态 === "待发放")
    .map((r) => [r.收款人, r.开户银行, r.账号, r["金额（元）"]]);
}

/** Returns a task's holder, and the answer with a code or else the first that she may give. */
async function findAnswer(task, code) {
  const login = loginOf(task.holder);
  const { actions } = await read(task.case, login);
  const offers = actions.filter((a) => a.task === task.id && a.action === "answer");
  const offer = offers.find((a) => a.allowed && a.answer === (code ?? a.answer));
  assert.ok(offer, `${login} cannot answer: ${offers.map((a) => a.why_not)}`);
  return { login, offer };
}

async function answerOnPage(page, run, task) {
  const { login, offer } = await findAnswer(task, run.answers?.[task.stage]?.shift() ?? task.options[0].answer);
  const fields = run.definition.form.filter((f) => f.at === task.stage);
  if (task.options.some((o) => o.pays && o.answer === offer.answer)) {
    run.listed.push(...(await readDuePayments(login, run.number)));
  }
  await answer(page, login, task, offer, { fields, values: run.values, now: await clock() });

  run.rounds[task.stage] = (run.rounds[task.stage] ?? 0) + 1;
  run.begun = run.after?.[task.stage]?.[run.rounds[task.stage]];
  if (run.begun) {
    await begin(page, run.by, run.number, run.begun);
  }
}

/** The votes in which the owners have voted. */
const voted = new Set();

/** Takes the next step of an owners' vote in which all agree, and reports whether there was one. */
async function advanceVote({ case: { number }, tasks }) {
  const vote = Object.assign(new Vote(at.url, director), { number });
  const task = tasks.find(isDue);
  if (task) {
    if (task.stage === "roll") {
      await vote.importRoll(roll({ owners: 12 }));
    }
    const { login, offer } = await findAnswer(task);
    const files = offer.needs.attachment ? [await play.paper(login)] : [];
    await play.answer(login, number, task.stage, offer.answer, { files, opinion: "情况属实。" });
    return true;
  }

  if (voted.has(number) || (await vote.board()).poll.state !== "open") {
    return false;
  }
  voted.add(number);
  for (const code of await vote.codes()) {
    await play.ask(director, "POST", "/vote/cast", { code, choice: "yes" });
  }
  return true;
}

const isDue = (task) => task.state === "open" && !task.optional;

/** Returns the moment at which the first of the waits of some cases ends. */
function firstEnd(details) {
  const waits = details.flatMap((d) => d.waits.filter((w) => w.until && !w.closed));
  return Math.min(...waits.map((w) => Date.parse(w.until)));
}

/** Answers the tasks of a case and of its votes until it has ended or waits, and notes in `until` for which moment. */
async function playToWait(page, run) {
  const now = await clock();
  const step = async () => {
    const detail = await read(run.number);
    const task = detail.tasks.findLast((t) => isDue(t) || (t.state === "open" && t.title === run.begun));
    run.at = task?.title ?? detail.sentence.text;
    if (detail.case.closed_at) {
      run.end = detail.case.state;
      return "rests";
    }
    if (task) {
      await answerOnPage(page, run, task);
      return "moved";
    }

    const open = (detail.family?.children ?? []).filter((child) => !child.closed_at);
    const votes = await Promise.all(open.map((child) => read(child.number)));
    if ((await Promise.all(votes.map(advanceVote))).includes(true)) {
      return "moved";
    }
    run.until = firstEnd([detail, ...votes]);
    return run.until > now && Number.isFinite(run.until) && "rests";
  };

  let state;
  do {
    state = await soon(step, 30_000);
    assert.ok(state, "the case has no task, and waits for no day");
  } while (state === "moved");
}

/** Lets each page work on one case after another. A case that fails stops only itself. */
function share(pages, runs, work) {
  const queue = runs.values();
  const drain = async (page) => {
    for (const run of queue) {
      await work(page, run).catch((error) => Object.assign(run, { error }));
    }
  };
  return Promise.all(pages.map(drain));
}

async function playAll(pages, runs) {
  const { items, templates } = await play.ask("admin.shui", "GET", "/definitions");
  assert.deepEqual(templates.map((t) => t.template).sort(), Object.keys(plays), "every template has a play");
  await share(pages, runs, async (page, run) => {
    const procedure = await publish(run.template, items);
    run.definition = procedure.definition;
    run.number = await file(page, run.by, procedure, run.values, await clock());
    await playToWait(page, run);
  });

  for (;;) {
    const waiting = runs.filter((run) => !run.end && !run.error);
    if (waiting.length === 0) {
      return;
    }
    const until = Math.min(...waiting.map((run) => run.until));
    if (until > (await clock())) {
      await play.ask(operator, "POST", "/clock/jump", { to: new Date(until + 60_000).toISOString() });
    }
    await share(
      pages,
      waiting.filter((run) => run.until === until),
      playToWait,
    );
  }
}

it("plays every template of the library to its end", async (t) => {
  const runs = Object.entries(plays).map(([template, how]) => ({
    ...how,
    template,
    values: { ...common, ...how.values },
    rounds: {},
    listed: [],
  }));
  // One page works while the other waits for the server.
  await at.visit("wide", (first) => at.visit("wide", (second) => playAll([first, second], runs), { own: true }));

  for (const run of runs) {
    await t.test(run.template, () => {
      assert.ok(!run.error, `${run.number} at ${run.at}: ${run.error?.stack}`);
      assert.equal(run.end, "completed");
      assert.deepEqual(run.listed, run.paid ?? []);
      assert.deepEqual(Object.values(run.answers ?? {}).flat(), [], "a round has not come");
    });
  }
});
