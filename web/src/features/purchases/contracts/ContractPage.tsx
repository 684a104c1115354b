import { Alert, Button } from "antd";
import { useState } from "react";
import { Link, useParams } from "react-router";
import type { Contract } from "../../../api/types";
import { WorkbookButton } from "../../../components/Downloads";
import { Loaded } from "../../../components/Loaded";
import { PageHead, Trail } from "../../../components/PageHead";
import { Pair } from "../../../components/Pair";
import { daySpan, shortDay } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import { contractLink, slipLink, useContract } from "./api";
import { ContractEntries } from "./ContractEntries";
import { EntryForm, type EntryTarget } from "./EntryForm";
import {
  grounds,
  isAgreement,
  isOpen,
  onlyPostpones,
  providerName,
  registration,
  reviewTitle,
  surplusOf,
  withDemands,
} from "./labels";
import { MemberList } from "./Members";
import { Stages } from "./Stages";
import "./contracts.css";

/** The page of one contract: what is due, accepted and paid, and all its entries. */
export function Component() {
  const { id = "" } = useParams();
  const query = useContract(id);
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(contract) => <View key={contract.id} of={contract} />}
      </Loaded>
    </div>
  );
}

function View({ of: c }: { of: Contract }) {
  const [doing, setDoing] = useState<EntryTarget>();
  return (
    <>
      <PageHead
        trail={
          <>
            <Trail links={{ "/contracts": "政府购买服务合同" }} here={c.terms.number} />
            {c.terms.case && (
              <>
                ，办件 <Link to={`/cases/${encodeURIComponent(c.terms.case)}`}>{c.terms.case}</Link>
              </>
            )}
          </>
        }
        title={c.terms.title}
        help={
          <>
            {c.terms.channel === "grant"
              ? `${c.buyer}资助${providerName(c.terms.provider)}`
              : `${c.buyer}向${providerName(c.terms.provider)}购买`}
            ，
            {c.places.length > 5
              ? `${c.places[0]?.name}等 ${c.places.length} 个社区`
              : c.places.map((p) => p.name).join("、")}
            受益
          </>
        }
      >
        {c.may.renumber && <Button onClick={() => setDoing({ kind: "renumbering" })}>更正合同编号</Button>}
        <WorkbookButton href={contractLink(c.id, "xlsx")} />
        <Button href={contractLink(c.id, "release")} download={`${c.terms.number}.json`}>
          开放数据
        </Button>
      </PageHead>
      {c.broken && (
        <Alert
          type="error"
          showIcon
          title={`第 ${c.broken} 笔起的记录已在数据库中被改动，本页不予显示，且无法继续登记。请联系系统管理员对照备份核对。`}
        />
      )}
      <Ended of={c} />
      {c.cautions?.map((text) => (
        <Alert key={text} type="warning" showIcon title={text} />
      ))}
      <Notes of={c} onDo={setDoing} />
      <Dues of={c} />
      {c.missed?.map((text) => (
        <Alert key={text} type="warning" showIcon title={text} />
      ))}
      <Stages of={c} onDo={setDoing} />
      <div className="contract-columns">
        <Money of={c} onDo={setDoing} />
        <Terms of={c} />
      </div>
      <ContractEntries of={c} onDo={setDoing} />
      {doing && <EntryForm contract={c} target={doing} onClose={() => setDoing(undefined)} />}
    </>
  );
}

/** Says that the book is closed, that its case has a correction to record, or that it or added budget awaits its review. */
function Notes({ of: c, onDo }: { of: Contract; onDo: (d: EntryTarget) => void }) {
  return (
    <>
      {c.closed && <Alert type="info" showIcon title="办件已归档，台账随档案封存，除退票外无法再登记或冲销。" />}
      {c.small && !c.closes_tasks && c.finished && !c.closed && !c.void && !c.termination && (
        <Alert
          type="success"
          showIcon
          title={
            <>
              请返回 <Link to={`/cases/${encodeURIComponent(c.terms.case ?? "")}`}>办件</Link>{" "}
              点击「已验收并付清，办结」。
            </>
          }
        />
      )}
      {c.follows_case && c.may.buy && (
        <p className="muted">
          合同签订后已自动登记。内容有误的，请在办件中点击「更正」，系统随后作废本登记并重新登记；需细分服务内容的，请「作废登记」后重新登记。
        </p>
      )}
      {c.unrecorded && (
        <Alert
          type="warning"
          showIcon
          title="台账中的验收或支付信息已变更，办件尚未更正"
          description={
            <>
              重新登记后，请在 <Link to={`/cases/${encodeURIComponent(c.terms.case ?? "")}`}>办件</Link>{" "}
              中办理「更正验收和支付」。
            </>
          }
        />
      )}
      <Warnings of={c} />
      <Confirmation of={c} onDo={onDo} />
      {c.lines
        .filter((l) => l.pending && l.seq !== registration && !c.void && (!c.closed || l.postpones))
        .map((l) => (
          <Alert
            key={l.seq}
            type="info"
            showIcon
            title={onlyPostpones(l) ? l.postpones : `${l.by}${withDemands(l)}${l.postpones ?? ""}`}
            action={l.slip && <a href={slipLink(c.id, l.seq)}>退票回单</a>}
            description={
              l.review ? (
                <Button
                  type="primary"
                  onClick={() => onDo({ kind: "review", seq: l.seq, text: `${l.postpones ?? ""}${withDemands(l)}` })}
                >
                  {reviewTitle(c, l.seq)}
                </Button>
              ) : onlyPostpones(l) ? (
                "待街道负责人或区政府办复核，复核期间不影响支付。"
              ) : l.already_paid ? (
                "待街道负责人或区政府办复核，同意前本合同暂停支付。"
              ) : l.write_off || l.bank_return ? (
                "待街道负责人或区政府办复核。"
              ) : isAgreement(c, l.seq) ? (
                "待街道负责人或区政府办复核，同意后方可支付该部分款项。"
              ) : (
                "待街道负责人或社区办其他人员复核。"
              )
            }
          />
        ))}
    </>
  );
}

/** A contract without a case, or one that is irregular or departs from the approval, is paid only after its review. */
function Confirmation({ of: c, onDo }: { of: Contract; onDo: (d: EntryTarget) => void }) {
  const line = c.lines.find((l) => l.seq === registration);
  if (c.rejected && !c.void) {
    return (
      <Alert
        type="warning"
        showIcon
        title="复核未通过，不得支付。登记有误的，请点击「作废登记」，改正后重新登记；不再履行的，请解除合同。"
      />
    );
  }
  if (!line?.pending) {
    return null;
  }
  return (
    <Alert
      type="info"
      showIcon
      title={`${line.by}${c.terms.case ? "登记的合同有下列情形" : "直接登记本合同"}，经复核同意后方可支付`}
      description={
        <>
          <p>{line.demands}</p>
          {line.review ? (
            <Button
              type="primary"
              onClick={() => onDo({ kind: "review", seq: line.seq, text: `${line.text}${line.demands ?? ""}` })}
            >
              复核合同
            </Button>
          ) : (
            "待街道负责人或区政府办复核。负责人空缺或为登记人本人的，也可由社区办其他人员复核。"
          )}
        </>
      }
    />
  );
}

/** The doubts with which the standing entries were accepted, for whoever reviews, accepts or pays next. */
function Warnings({ of: c }: { of: Contract }) {
  const doubted = c.lines.filter((l) => l.warnings?.length && !l.reversed && !l.bank_return);
  if (doubted.length === 0 || c.void) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title="请留意登记时的系统提示"
      description={
        <ul>
          {doubted.map((l) => (
            <li key={l.seq}>
              第 {l.seq} 笔{l.what}：{l.warnings?.map((w) => w.message).join("；")}
            </li>
          ))}
        </ul>
      }
    />
  );
}

/** A contract that ended early says so first. Its purchase takes the termination over in a step of its own. */
function Ended({ of: c }: { of: Contract }) {
  const t = c.termination;
  if (!t || c.void) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title={`合同已于${shortDay(t.day)}解除：${grounds.find((g) => g.value === t.ground)?.label}`}
      description={
        c.terms.case &&
        !c.closed &&
        !(c.small && c.closes_tasks) &&
        t.ground !== "annulled" && (
          <>
            {c.small ? "结清后，请在" : `${c.terms.channel === "below_limit" ? "" : "公告、备案和"}归档在`}{" "}
            <Link to={`/cases/${encodeURIComponent(c.terms.case)}`}>采购办件</Link>{" "}
            {c.small ? "中办结。" : "中办理，期限从解除日期起算。"}
          </>
        )
      }
    />
  );
}

/** A grant whose expenses are settled. */
const isSettled = (c: Contract) => c.terms.channel === "grant" && !c.settles;

function finishedText(c: Contract): string {
  if (c.written_off) {
    return `未收回的 ${formatYuan(c.written_off)} 元已核销或转追偿，其余款项已结清。`;
  }
  if (c.termination) {
    return "款项已结清。";
  }
  if (isSettled(c)) {
    const stopped = c.stages.some((s) => s.items.some((i) => i.verdict === "stopped"));
    return stopped ? "资助已结算，款项已结清；未通过验收的部分不再履行。" : "资助已结算，款项已结清。";
  }
  return c.bonds.length > 0 ? "已全部验收并付清款项，保证金已结清。" : "已全部验收并付清款项。";
}

/** What must be done next, the latest first. */
function Dues({ of: c }: { of: Contract }) {
  const dues = [...c.dues].sort((a, b) => a.day.localeCompare(b.day));
  const late = dues.some((d) => d.late);
  if (c.void) {
    return <p className="sentence-large tone-done">本合同登记有误，已作废。</p>;
  }
  if (c.finished) {
    return <p className="sentence-large tone-done">{finishedText(c)}</p>;
  }
  if (dues.length === 0) {
    return null;
  }
  return (
    <ul className={`sentence-large ${late ? "tone-red" : ""}`} aria-label="到期事项">
      {dues.map((d) => (
        <li key={d.what}>
          <span className="num">{shortDay(d.day)}前</span>
          {"："}
          {d.what} {d.late && <span className="tag tag-red">已逾期</span>}
          {d.note && <p className="muted contract-note">{d.note}</p>}
        </li>
      ))}
    </ul>
  );
}

function Money({ of: c, onDo }: { of: Contract; onDo: (d: EntryTarget) => void }) {
  const fen = (account: string) => c.accounts.find((a) => a.account === account)?.fen ?? 0;
  const advance = c.stages.reduce((sum, s) => sum + (s.advance ? s.accepted - s.paid : 0), 0);
  return (
    <section className="panel panel-pad stack" aria-labelledby="money-title">
      <h2 id="money-title">经费</h2>
      <dl className="pairs num">
        <Pair label="合同金额">{formatYuan(c.total)} 元</Pair>
        <Pair label="已支付">{formatYuan(fen("paid"))} 元</Pair>
        <Pair label="已验收待付">{formatYuan(fen("owed") - advance)} 元</Pair>
        {advance > 0 && <Pair label="预付款待付">{formatYuan(advance)} 元</Pair>}
        {c.years.map((y) => (
          <YearPair key={y.year} {...y} ended={Boolean(c.termination) || isSettled(c)} />
        ))}
        {c.termination && (
          <Pair label="解除后释放的预算">
            {formatYuan(c.freed ?? 0)} 元{" "}
            {c.back ? <span className="muted">另有 {formatYuan(c.back)} 元，退回后释放</span> : null}
          </Pair>
        )}
        {c.bonds.map((b) => (
          <BondPair key={b.kind} of={b} may={Boolean(c.may.pay)} onDo={onDo} />
        ))}
      </dl>
      {c.may.buy && c.settles && !c.settles_in_case && (
        <Button onClick={() => onDo({ kind: "settlement" })}>登记结算</Button>
      )}
      {c.settles && c.settles_in_case && <p className="muted">结算在办件中办理，台账同步登记；尾款在结算后拨付。</p>}
      {c.may.pay && (c.back || c.written_off) && (
        <Button onClick={() => onDo({ kind: "return" })}>登记退回{surplusOf(c)}</Button>
      )}
      {c.may.buy && c.back && <Button onClick={() => onDo({ kind: "write_off" })}>核销或转追偿</Button>}
      {c.may.buy && !c.finished && (
        <div className="row">
          <Button onClick={() => onDo({ kind: "fund" })}>增加年度预算</Button>
          {c.terms.channel !== "grant" && !c.small && !c.termination && (
            <Button onClick={() => onDo({ kind: "supplement" })}>登记补充合同</Button>
          )}
          {c.terms.channel !== "grant" && c.stages.some((s) => s.items.some(isOpen)) && (
            <Button onClick={() => onDo({ kind: "reduction" })}>协议核减</Button>
          )}
          {c.terminable && (
            <Button danger onClick={() => onDo({ kind: "termination" })}>
              解除合同
            </Button>
          )}
          {fen("paid") === 0 && c.bonds.every((b) => !b.returned) && (
            <Button danger onClick={() => onDo({ kind: "void" })}>
              作废登记
            </Button>
          )}
        </div>
      )}
    </section>
  );
}

function YearPair({ year, granted, paid, ended }: Contract["years"][number] & { ended: boolean }) {
  return (
    <Pair label={`${year} 年预算`}>
      {formatYuan(granted)} 元 {!ended && <span className="muted">剩余 {formatYuan(granted - paid)} 元</span>}
    </Pair>
  );
}

function BondPair({
  of: b,
  may,
  onDo,
}: {
  of: Contract["bonds"][number];
  may: boolean;
  onDo: (d: EntryTarget) => void;
}) {
  return (
    <Pair label={b.title} className="row">
      <span>{formatYuan(b.fen)} 元</span>
      {b.returned ? (
        <span className="muted">
          {shortDay(b.returned)}已退还{b.kept ? `，因违约扣留 ${formatYuan(b.kept)} 元` : ""}
        </span>
      ) : (
        may && (
          <Button size="small" onClick={() => onDo({ kind: "refund", bond: b })}>
            登记退还
          </Button>
        )
      )}
    </Pair>
  );
}

function Terms({ of: c }: { of: Contract }) {
  const t = c.terms;
  return (
    <section className="panel panel-pad stack" aria-labelledby="terms-title">
      <h2 id="terms-title">合同约定</h2>
      <dl className="pairs">
        <Pair label="品目">{t.item}</Pair>
        <Pair label="采购方式">
          {c.channel} {!t.case && <span className="tag">直接登记，无关联办件</span>}
        </Pair>
        <Pair label={t.provider.members?.length ? "联合体成员" : "统一社会信用代码"} className="num">
          {t.provider.members?.length ? <MemberList of={t.provider.members} /> : t.provider.code || "未填写"}
        </Pair>
        <Pair label="签订日期">{shortDay(t.signed)}</Pair>
        <Pair label="履行期限">{daySpan(t.term.from, t.term.until)}</Pair>
        <Pair label="付款期限">验收后 {t.pay_within} 日内</Pair>
      </dl>
    </section>
  );
}
