import { useQueryClient } from "@tanstack/react-query";
import { ConfigProvider, Form } from "antd";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { ApiError } from "../../../api/errors";
import { keys } from "../../../api/keys";
import type { Contract, ContractEntry } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/useIdempotencyKey";
import { useToday } from "../../../app/now";
import { useMe } from "../../../app/session";
import { CreateModal } from "../../../components/CreateModal";
import { compact } from "../../../lib/filters";
import { splitAllWords } from "../../../lib/wordList";
import { write } from "./api";
import {
  AcceptanceFields,
  Day,
  HeardFields,
  Long,
  Money,
  PaymentFields,
  People,
  Place,
  publicMarkOf,
  ReductionFields,
  RefundFields,
  ReviewFields,
  Short,
  TerminationFields,
  WriteOffFields,
} from "./fields";
import { type Ground, isOpen, reviewPapers, reviewTitle, surplusOf, type Verdict } from "./labels";
import { PayeeWarnings, requireWarningsSeen } from "./PayeeWarnings";

/** The kind and subject of the contract entry that is being made. */
export type EntryTarget =
  | { kind: "work" | "acceptance" | "payment" | "already_paid" | "change"; place: number }
  | { kind: "undo" | "review"; seq: number; text: string }
  | { kind: "refund"; bond: Contract["bonds"][number] }
  | { kind: "fund" | "supplement" | "void" | "settlement" | "return" | "termination" | "reduction" | "write_off" }
  | { kind: "renumbering" };

/** The fields of all entry forms. Each form uses some of them. */
export interface Values {
  day: string;
  community: string;
  people: number;
  text: string;
  items: { verdict: Verdict; fen?: number; why?: string }[];
  asked?: number | null;
  satisfied?: number | null;
  opinion?: string;
  fen: number;
  kept?: number;
  voucher: string;
  invoice?: string;
  payee?: string;
  account?: string;
  /** By milestone and item: "2.1". */
  cuts?: Record<string, number | undefined>;
  number: string;
  name: string;
  due: string;
  item: string;
  year: number;
  basis: string;
  ground: Ground;
  earned?: number;
  group?: string;
  approved: boolean;
  early?: string;
}

const titles: Record<EntryTarget["kind"], string> = {
  work: "记录服务",
  acceptance: "逐项验收",
  payment: "登记支付",
  already_paid: "已付款补登",
  change: "变更完成日期",
  undo: "冲销",
  review: "复核预算",
  void: "作废登记",
  renumbering: "更正合同编号",
  refund: "登记退还",
  fund: "增加年度预算",
  supplement: "登记补充合同",
  settlement: "登记结算",
  return: "登记退回",
  termination: "解除合同",
  reduction: "协议核减",
  write_off: "核销或转追偿",
};

/** The counts of those who were heard. A blank one is left out, so that it never arrives as 0. */
function countsOf({ asked, satisfied }: Values) {
  return { asked: asked ?? undefined, satisfied: satisfied ?? undefined };
}

/** The counts of an acceptance. Two blanks say that nobody was heard, and the server refuses a single one. */
function acceptanceCountsOf(v: Values) {
  const { asked, satisfied } = countsOf(v);
  const isUnheard = !asked && satisfied === undefined;
  return (isUnheard ? { asked: 0, satisfied: 0 } : { asked, satisfied }) as { asked: number; satisfied: number };
}

function paymentOf(milestone: number, v: Values) {
  const { fen, day, voucher } = v;
  return { milestone, fen, day, voucher, ...compact({ invoice: v.invoice, payee: v.payee, account: v.account }) };
}

/** Converts a form's values to a contract entry. */
export function entryOf(target: EntryTarget, c: Contract, v: Values): ContractEntry {
  switch (target.kind) {
    case "work":
      return {
        work: {
          milestone: target.place,
          community: v.community,
          day: v.day,
          people: v.people,
          text: v.text,
          ...countsOf(v),
          ...(v.opinion ? { opinion: v.opinion } : {}),
        },
      };
    case "acceptance": {
      const open = (c.stages[target.place - 1]?.items ?? []).flatMap((item, i) => (isOpen(item) ? [i + 1] : []));
      const items = v.items.map(({ verdict, fen, why }, i) => ({
        item: open[i] ?? 0,
        verdict,
        ...(verdict === "reduced" ? { fen } : {}),
        ...(verdict === "passed" ? {} : { why: why ?? "" }),
      }));
      return {
        acceptance: {
          milestone: target.place,
          day: v.day,
          items,
          ...acceptanceCountsOf(v),
          opinion: v.text ?? "",
          ...(v.early ? { why_early: v.early } : {}),
          ...(v.group ? { group: splitAllWords(v.group) } : {}),
        },
      };
    }
    case "payment":
      return { payment: paymentOf(target.place, v) };
    case "already_paid":
      return { already_paid: paymentOf(target.place, v) };
    case "reduction": {
      const cuts = Object.entries(v.cuts ?? {}).flatMap(([key, fen]) => {
        const [milestone = 0, item = 0] = key.split(".").map(Number);
        return fen ? [{ milestone, item, fen }] : [];
      });
      return { reduction: { signed: v.day, why: v.text, cuts } };
    }
    case "write_off":
      return { write_off: { fen: v.fen, day: v.day, why: v.text, ...compact({ pursuer: v.name }) } };
    case "change":
      return { change: { milestone: target.place, due: v.day, why: v.text } };
    case "undo":
      return { undo: { seq: target.seq, why: v.text } };
    case "review":
      return { review: { seq: target.seq, approved: v.approved, ...(v.text ? { why: v.text } : {}) } };
    case "renumbering":
      return { renumbering: { number: v.number, why: v.text } };
    case "void":
      return { void: { why: v.text } };
    case "refund":
      return {
        refund: { kind: target.bond.kind, day: v.day, ...(v.kept ? { kept: v.kept, why: v.text } : {}) },
      };
    case "settlement":
      return { settlement: { spent: v.fen, day: v.day, text: v.text } };
    case "return":
      return { return: { fen: v.fen, day: v.day, voucher: v.voucher } };
    case "termination":
      // A blank stands for the figure that the page has shown.
      return { termination: { ground: v.ground, day: v.day, why: v.text, earned: v.earned ?? c.earned ?? 0 } };
    case "fund":
      return { fund: { year: v.year, fen: v.fen, basis: v.basis } };
    case "supplement":
      return {
        supplement: {
          number: v.number,
          signed: v.day,
          why: v.text,
          milestone: { name: v.name, due: v.due, items: [{ name: v.item, fen: v.fen }] },
        },
      };
  }
}

/** The dialog for one contract entry. The input is kept if the server refuses it, and resubmitting is idempotent. */
export function EntryForm({
  contract,
  target,
  onClose,
}: {
  contract: Contract;
  target: EntryTarget;
  onClose: () => void;
}) {
  // The fields stand for the items that were open at first, also if a colleague enters something meanwhile.
  const [c] = useState(contract);
  const today = useToday();
  const { posts } = useMe();
  const own =
    c.places.find((p) => posts.some((post) => post.unit === p.code)) ??
    (c.places.length === 1 ? c.places[0] : undefined);
  const { header, answered, failed } = useIdempotencyKey();
  const stage = "place" in target ? c.stages[target.place - 1] : undefined;
  const [initial] = useState<Partial<Values>>(() => ({
    day: target.kind === "change" ? stage?.due : today,
    year: Number(today.slice(0, 4)),
    ...(own ? { community: own.code } : {}),
    ...(target.kind === "return" || target.kind === "write_off" ? { fen: c.back ?? c.written_off } : {}),
    ...(target.kind === "payment" && stage ? { fen: stage.accepted - stage.paid, account: c.account ?? "" } : {}),
    ...(target.kind === "already_paid" ? { account: c.account ?? "" } : {}),
    ...(target.kind === "acceptance"
      ? {
          group: (c.group ?? []).join("、"),
          // What the communities have written down of those who are served is not asked for again.
          ...(stage?.asked ? { asked: stage.asked, satisfied: stage.satisfied ?? 0 } : {}),
        }
      : {}),
  }));
  const title =
    target.kind === "review"
      ? reviewTitle(c, target.seq)
      : titles[target.kind] + (target.kind === "return" ? surplusOf(c) : "");
  const client = useQueryClient();
  const pays = target.kind === "payment" || target.kind === "already_paid";
  // A payment whose reply was lost is sent again unchecked, since the check would find that very payment.
  const unanswered = useRef<string>(undefined);
  const create = async (values: Values) => {
    const body = entryOf(target, c, values);
    if (pays && unanswered.current !== JSON.stringify(body)) {
      await requireWarningsSeen(client, c.id, values);
    }

    try {
      await write(c.id, body, header(body));
      answered();
    } catch (error) {
      const mayHaveArrived = error instanceof ApiError && (error.unknown || error.code === "idempotency.running");
      unanswered.current = mayHaveArrived ? JSON.stringify(body) : undefined;
      failed(error as Error);
      throw error;
    }
  };
  return (
    <ConfigProvider form={{ requiredMark }}>
      <CreateModal<Values>
        open
        title={stage ? `${title}：${stage.name}` : title}
        submit={title}
        initial={initial}
        create={create}
        list={keys.contracts()}
        onClose={onClose}
      >
        {target.kind !== "change" && <ProposedDay today={today} />}
        <EntryFields of={c} target={target} />
        {pays && <PayeeWarnings contract={c.id} />}
      </CreateModal>
    </ConfigProvider>
  );
}

/** Marks the fields without which the server refuses an entry. required.test.tsx compares the two. */
export function requiredMark(label: ReactNode, { required }: { required: boolean }) {
  return (
    <>
      {label}
      {required && <span className="must">必填</span>}
    </>
  );
}

/** Keeps the proposed day and year of a dialog current, while it stands open and nothing is entered. */
function ProposedDay({ today }: { today: string }) {
  const form = Form.useFormInstance<Values>();
  useEffect(() => {
    if (!form.isFieldsTouched()) {
      form.setFields([
        { name: "day", value: today, touched: false },
        { name: "year", value: Number(today.slice(0, 4)), touched: false },
      ]);
    }
  }, [form, today]);
  return null;
}

/** The fields of one kind of entry. */
export function EntryFields({ of: c, target }: { of: Contract; target: EntryTarget }) {
  switch (target.kind) {
    case "work":
      return (
        <>
          <Place places={c.places} />
          <Day name="day" label="日期" />
          <People name="people" label="服务人次" />
          <Long name="text" label="服务情况" />
          <HeardFields label="听取意见的服务对象人数" free />
          <Long name="opinion" label="服务对象意见" free />
        </>
      );
    case "acceptance":
      return <AcceptanceFields of={c.stages[target.place - 1]} contract={c} />;
    case "payment":
      return <PaymentFields of={c} />;
    case "already_paid":
      return (
        <>
          <p className="muted">
            财务已经支付、但无法「登记支付」的款项（如尚未验收，或超过验收金额、年度预算），请按凭证如实填写。该款项计入已支付，验收后自动抵扣，并列入有疑点的付款；街道负责人复核同意前，本合同暂停支付。
          </p>
          <PaymentFields of={c} />
        </>
      );
    case "reduction":
      return <ReductionFields of={c} />;
    case "write_off":
      return <WriteOffFields of={c} />;
    case "settlement":
      return (
        <>
          <p className="muted">
            项目结束后登记一次。未验收、未支付的部分不再按协议支付：认定支出高于已付金额的，补付差额；低于已付金额的，退回结余。
          </p>
          <Money name="fen" label="认定支出金额" />
          <Day name="day" label="结算日期" />
          <Long name="text" label="票据核对人及核减内容" />
        </>
      );
    case "return":
      return (
        <>
          <p className="muted">登记因多付而退回街道的款项。退回款项不再用于本合同。</p>
          <Money name="fen" label="退回金额" />
          <Day name="day" label="收到日期" />
          <Short name="voucher" label="收款凭证号" />
        </>
      );
    case "termination":
      return <TerminationFields of={c} />;
    case "change":
      return (
        <>
          <Day name="day" label="变更后完成日期" />
          <Long name="text" label="理由" extra={publicMarkOf(c)} />
        </>
      );
    case "undo":
      return (
        <>
          <p className="pre">{target.text}</p>
          <p className="muted">该笔记录仍保留在「办理记录」中，但不再有效。冲销后，请重新登记正确内容。</p>
          <Long name="text" label="冲销原因" />
        </>
      );
    case "review":
      return <ReviewFields text={target.text} against={reviewPapers(c, target.seq)} />;
    case "renumbering":
      return (
        <>
          <p className="muted">现编号为 {c.terms.number}。编号在办件中填写的，请在办件中点击「更正」。</p>
          <Short name="number" label="正确的合同编号" />
          <Long name="text" label="更正原因" />
        </>
      );
    case "void":
      return (
        <>
          <p className="muted">仅适用于登记有误的合同。作废后可使用同一编号重新登记。</p>
          <Long name="text" label="作废原因" />
        </>
      );
    case "refund":
      return <RefundFields of={target.bond} />;
    case "fund":
      return (
        <>
          <p className="muted">仅填写批复中属于本合同的金额，经街道负责人或其他工作人员复核后生效。</p>
          <People name="year" label="年度" />
          <Money name="fen" label="追加金额" />
          <Short name="basis" label="批复文件（文号）" />
        </>
      );
    case "supplement":
      return (
        <>
          <p className="muted">其他条款不变。补充合同的累计金额不得超过原合同金额的 10%。</p>
          <Short name="number" label="补充合同编号" extra={publicMarkOf(c)} />
          <Day name="day" label="签订日期" />
          <Long name="text" label="理由" extra={publicMarkOf(c)} />
          <Short name="name" label="节点名称" extra={publicMarkOf(c)} />
          <Day name="due" label="完成日期" />
          <Short name="item" label="服务内容" extra={publicMarkOf(c)} />
          <Money name="fen" label="追加金额" />
        </>
      );
  }
}
