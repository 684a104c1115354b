// What a stage does with money: it approves, advises or pays. The titles of the fields only yield a proposal, which the
// designer sees and can change. The server reads the declaration alone.

import { mapLines, placeOf, placesOf, putLine } from "./order";
import { recode } from "./references";
import type { Answer, Definition, Field, Payment, Stage } from "./types";

export type MoneyRole = "" | "advises" | "pays";

const payeeTitle =
  /((收款|领款|受款|领取)(人|单位|方|对象)|(付款|支付|发放)对象|供应商|户名)的?(姓名|名称|全称|[及和与]|\P{sc=Han}|$)/u;
const accountTitle = /[账帐][号户]|卡号|银行卡/;
const bankTitle = /开户(银行|行|网点|支行)/;
const payerTitle = /(付款|支出|转出)(人|方|单位)?的?(银行)?[账帐卡户]/;
const paidTitle = /^[^已累]*([实应][付发]|支付|付款|拨付|发放|报销)/;

/** Older definitions may say that an answer pays only by its code. */
const isPayment = (a: Answer) => Boolean(a.pays) || a.answer === "paid";
const canPay = (s?: Stage) => Boolean(s?.answers.some(isPayment));

export const moneyRoleOf = (s: Stage): MoneyRole => (s.payment || canPay(s) ? "pays" : s.advises ? "advises" : "");

/** Returns the fields that can be a stage's amount or payee, in the order in which they are entered. */
export function payableFields(d: Definition, stage: string): { amounts: Field[]; texts: Field[] } {
  const names = placesOf(d).map((p) => p.name);
  const placeOfField = (f: Field) => names.indexOf(f.at ?? "");
  const known = d.form
    .filter((f) => placeOfField(f) <= names.indexOf(stage))
    .sort((a, b) => placeOfField(a) - placeOfField(b));
  return {
    amounts: known.filter((f) => f.type === "money"),
    texts: known.filter((f) => ["text", "account", "long", "choice", "rows"].includes(f.type)),
  };
}

/** Guesses what a stage pays. An amount that is entered after the filing is paid from the one before it. */
export function proposePayment(d: Definition, stage: string): Payment {
  const { amounts, texts } = payableFields(d, stage);
  const readable = amounts.filter((f) => !f.only?.length || f.only.includes(stage) || f.at === stage).reverse();
  const own = readable.filter((f) => f.at === stage);
  const candidates = own.length > 0 ? own : readable;
  const amount = candidates.find((f) => paidTitle.test(f.title)) ?? candidates[0];

  const isPaidElsewhere = (f: Field) => placeOf(d, f.at)?.line.ask?.answers.some(isPayment);
  const earlier = readable.slice(amount ? readable.indexOf(amount) : 0).filter((f) => f.at !== amount?.at);
  const limit = amount?.within ? undefined : earlier.find((f) => !isPaidElsewhere(f));

  const titled = (words: RegExp) =>
    texts.filter((f) => f.type !== "rows" && words.test(f.title) && !payerTitle.test(f.title)).map((f) => f.name);
  const numbers = texts.filter((f) => f.type === "account" && !payerTitle.test(f.title)).map((f) => f.name);
  const accounts = numbers.length > 0 ? numbers : titled(accountTitle);
  const bank = titled(bankTitle).find((name) => !accounts.includes(name));
  return { amount: amount?.name, limit: limit?.name, payees: titled(payeeTitle), bank, accounts };
}

/** Returns a stage that declares its payment. Without a paying answer, the first that reports work becomes one. */
function declared(d: Definition, name: string, s: Stage): Stage {
  const usual = canPay(s) ? undefined : (s.answers.find((a) => a.means === "done") ?? s.answers[0]);
  const answers = s.answers.map((a) => (a === usual || isPayment(a) ? { ...a, pays: true } : a));
  return { ...s, answers, advises: undefined, payment: s.payment ?? proposePayment(d, name) };
}

export function withMoneyRole(d: Definition, name: string, role: MoneyRole): Definition {
  const line = placeOf(d, name)?.line;
  if (!line?.ask) {
    return d;
  }
  if (role === "pays") {
    return putLine(d, { ...line, ask: declared(d, name, line.ask) });
  }
  const answers = line.ask.answers.map((a) => ({ ...a, pays: undefined }));
  const advises = role === "advises" || undefined;
  const undeclared = putLine(d, { ...line, ask: { ...line.ask, answers, advises, payment: undefined } });

  // The code "paid" would still make its answer a payment.
  const code = answers.some((a) => a.answer === "done") ? `done${answers.length}` : "done";
  return answers.some((a) => a.answer === "paid") ? recode(undeclared, name, "paid", code) : undeclared;
}

/**
 * Keeps the declarations in step with the answers. Once one stage declares its role, or an answer comes to pay, every
 * paying stage needs a declaration. A stage whose last paying answer has gone loses its own.
 */
export function withPayments(before: Definition, after: Definition): Definition {
  const paid = (name?: string) => canPay(placeOf(before, name)?.line.ask);
  const declares = placesOf(after).some(
    ({ name, line: { ask } }) => ask?.payment || ask?.advises || (canPay(ask) && !paid(name)),
  );
  return mapLines(after, (l) => {
    if (l.ask?.payment && !canPay(l.ask) && paid(l.name)) {
      return { ...l, ask: { ...l.ask, payment: undefined } };
    }
    return declares && l.ask && !l.ask.payment && canPay(l.ask)
      ? { ...l, ask: declared(after, l.name ?? "", l.ask) }
      : l;
  });
}
