import { useEditor } from "./context";
import { Add, FormRow, MultiSelectField, Part, SelectField } from "./controls";
import { fieldOptions, optionsOf } from "./labels";
import type { Placed } from "./order";
import { type MoneyRole, moneyRoleOf, payableFields, withMoneyRole } from "./payment";
import type { Editing, Payment, Stage } from "./types";

/** Edits what a stage does with money, and which fields hold the amount, the payee, the bank and the account. */
export function PaymentInput({ value: s, onChange, at }: Editing<Stage> & { at: Placed }) {
  const { d, edit } = useEditor();
  const role = moneyRoleOf(s);
  if (!role && !d.form.some((f) => f.type === "money")) {
    return null;
  }

  const consents = s.answers.some((a) => a.means === "consent");
  const roles = optionsOf({ "": consents ? "审批" : "不涉及", advises: "仅提供意见", pays: "付款" });
  const setRole = (next: MoneyRole) => edit((old) => withMoneyRole(old, at.name, next));
  const hints = {
    "": undefined,
    advises: "本环节的同意不视为批准，办件还须经其他环节审批。",
    pays: s.payment
      ? "付款时，系统将所选字段与批准的内容核对，未选的字段不核对。各环节填写的收款人、账号须一致。"
      : "本环节未指定付款字段，系统按字段名称推测，核对可能有遗漏。",
  };
  return (
    <FormRow lead="资金" hint={hints[role]}>
      <SelectField label="本环节资金职责" value={role} options={roles} onChange={setRole} />
      {s.payment && <PaymentFields at={at} value={s.payment} onChange={(payment) => onChange({ ...s, payment })} />}
      {role === "pays" && !s.payment && <Add onClick={() => setRole("pays")}>指定付款字段</Add>}
    </FormRow>
  );
}

function PaymentFields({ value: payment, onChange, at }: Editing<Payment> & { at: Placed }) {
  const { d } = useEditor();
  const { amounts, texts } = payableFields(d, at.name);
  const put = (some: Partial<Payment>) => onChange({ ...payment, ...some });
  const limits = amounts.filter((f) => f.name !== payment.amount);
  const banks = texts.filter((f) => f.type === "text" || f.type === "choice");
  const days = d.form.filter((f) => f.type === "date" && f.at);
  const bound = amounts.find((f) => f.name === payment.amount)?.within;
  return (
    <>
      <Part>
        <span>付款金额</span>
        <SelectField
          label="付款金额"
          value={payment.amount}
          options={[...fieldOptions(amounts), { value: "", label: "不核对金额" }]}
          onChange={(amount) => put({ amount, limit: payment.limit === amount ? undefined : payment.limit })}
        />
      </Part>
      {payment.amount && limits.length > 0 && (
        <Part>
          <span>批准金额</span>
          <SelectField
            label="批准金额"
            value={payment.limit ?? bound}
            options={[...(bound ? [] : [{ value: "", label: "同付款金额" }]), ...fieldOptions(limits)]}
            onChange={(limit) => put({ limit })}
          />
        </Part>
      )}
      <Part>
        <span>收款人</span>
        <MultiSelectField
          label="收款人"
          placeholder="不核对收款人"
          value={payment.payees}
          options={fieldOptions(texts)}
          onChange={(payees) => put({ payees })}
        />
      </Part>
      <Part>
        <span>开户银行</span>
        <SelectField
          label="开户银行"
          value={payment.bank}
          options={[{ value: "", label: "不指定" }, ...fieldOptions(banks)]}
          onChange={(bank) => put({ bank })}
        />
      </Part>
      <Part>
        <span>收款账号</span>
        <MultiSelectField
          label="收款账号"
          placeholder="不核对账号"
          value={payment.accounts}
          options={fieldOptions(texts)}
          onChange={(accounts) => put({ accounts })}
        />
      </Part>
      {days.length > 0 && (
        <Part>
          <span>停发日期</span>
          <MultiSelectField
            label="停发日期"
            placeholder="如去世日期，可不选"
            value={payment.until}
            options={fieldOptions(days)}
            onChange={(until) => put({ until })}
          />
        </Part>
      )}
    </>
  );
}
