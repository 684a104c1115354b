import { Alert, App, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { useWrite } from "../../api/useWrite";
import { ReasonForm } from "../../components/ReasonForm";
import { withBase } from "../../lib/base";
import { moment } from "../../lib/dates";
import type { DistrictRules, RuleChange, RuleChoices, RulePreview } from "./ruleDraft";

type OnEdit = (choices: RuleChoices) => void;

/**
 * Lists changes to legal periods and limits. Those that keep their value are collapsed, unless nothing else changes.
 */
function Changes({ list }: { list: RuleChange[] }) {
  const same = list.filter((c) => c.was === c.is);
  if (same.length === 0 || same.length === list.length) {
    return <ChangeList list={list} />;
  }
  return (
    <>
      <ChangeList list={list.filter((c) => c.was !== c.is)} />
      <details>
        <summary>另有 {same.length} 项数值不变，仅变更依据</summary>
        <ChangeList list={same} />
      </details>
    </>
  );
}

function ChangeList({ list }: { list: RuleChange[] }) {
  return (
    <ul className="changes">
      {list.map((c) => (
        <li key={`${c.pack}/${c.title}`}>
          <span className="change-text">
            {c.pack && `${c.pack}·`}
            {c.title}：<strong>{c.was === c.is ? `仍为 ${c.is}` : `${c.was} → ${c.is}`}</strong>
            {c.source && <span className="muted change-days">依据：{c.source}</span>}
          </span>
        </li>
      ))}
    </ul>
  );
}

function Confirmers({ names }: { names: string[] }) {
  if (names.length === 0) {
    return (
      <p>
        暂无复核人，请在<Link to="/admin/users">账号与岗位</Link>
        中任命另一位系统管理员、运行监控或审计人员。可先提交，任命后再复核。
      </p>
    );
  }
  return (
    <p>
      由{names.join("、")}
      {names.length > 1 && "中任意一人"}在<Link to="/ops">运行监控</Link>的「待复核的事项」中复核。
    </p>
  );
}

interface DraftProps {
  rules: DistrictRules;
  base: number;
  choices: RuleChoices;
  preview: RulePreview | undefined;
  onEdit: OnEdit;
  onClose: () => void;
}

/** What the unsaved choices would change, and the form that proposes them. */
export function RuleDraftPanel({ rules, base, choices, preview, onEdit, onClose }: DraftProps) {
  const { message } = App.useApp();
  const [reason, setReason] = useState("");
  const propose = useWrite(["rules"], () =>
    data(
      api.POST("/api/v1/rules/proposal", {
        params: { header: once() },
        body: { district: rules.district, base, choices, reason: reason.trim() },
      }),
    ),
  );
  const problems = preview?.problems ?? [];
  const without = (pack?: string, key?: string) => choices.settings.filter((s) => s.pack !== pack || s.key !== key);
  return (
    <section id="rule-draft" className="year-preview stack" aria-label="未提交的修改">
      <div className="year-head">
        <h3>未提交的修改</h3>
        <Button onClick={onClose}>放弃修改</Button>
      </div>
      {problems.map((p) => (
        <Alert
          key={p.message}
          type="warning"
          showIcon
          title={p.message}
          action={
            without(p.pack, p.key).length < choices.settings.length && (
              <Button size="small" onClick={() => onEdit({ ...choices, settings: without(p.pack, p.key) })}>
                取消该项设定
              </Button>
            )
          }
        />
      ))}
      {preview && <Changes list={preview.changes} />}
      {preview?.changes.length === 0 && problems.length === 0 && <p>各项均与现行规则一致。</p>}
      {preview && preview.cases.length > 0 && (
        <>
          <h3>以下 {preview.cases.length} 件在办件不受影响，仍按发起时的规则办理</h3>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard */}
          <ul className="changes rule-cases" tabIndex={0}>
            {preview.cases.map((c) => (
              <li key={c.number}>
                <span className="change-text">
                  <span className="num">{c.number}</span> {c.title}
                  <span className="muted">：{c.figures.map((f) => `${f.title}仍为 ${f.was}`).join("；")}</span>
                </span>
              </li>
            ))}
          </ul>
          {preview.more && <p className="muted">仅列出最近发起的 200 件，此前的办件同样不受影响。</p>}
        </>
      )}
      <Confirmers names={rules.confirmers} />
      <ReasonForm
        id="rule-reason"
        className="stack"
        value={reason}
        onChange={setReason}
        missing={[problems.length > 0 ? "请先更正上述问题" : "", reason.trim() ? "" : "请填写理由"].filter(Boolean)}
        mutation={propose}
        submit="提交复核"
        onSend={async () => {
          await propose.mutateAsync();
          message.success("已提交，复核后生效");
          onClose();
        }}
      />
    </section>
  );
}

interface ProposalProps {
  rules: DistrictRules;
  of: NonNullable<DistrictRules["proposal"]>;
  onEdit: OnEdit;
}

/** The change that waits for the second person, or the last one that failed. */
export function RuleProposalPanel({ rules, of, onEdit }: ProposalProps) {
  const withdraw = useWrite(["rules"], () =>
    api.DELETE("/api/v1/rules/proposal", { params: { header: once(), query: { district: rules.district } } }),
  );
  if (of.state !== "pending") {
    return (
      <Alert
        type="info"
        showIcon
        title={`${of.by}上次提交的修改未生效：${of.decider}${of.state === "withdrawn" ? "已撤回" : "未同意"}。`}
        description={of.opinion && `理由：${of.opinion}`}
        action={<Button onClick={() => onEdit(of.choices)}>继续修改</Button>}
      />
    );
  }
  return (
    <section className="year-preview stack" aria-label="待复核的修改">
      <div className="year-head">
        <h3>第 {rules.version + 1} 版待复核，尚未生效</h3>
        <Button loading={withdraw.isPending} onClick={() => withdraw.mutate()}>
          撤回
        </Button>
      </div>
      {withdraw.error && <Alert type="warning" showIcon title={errorMessage(withdraw.error)} />}
      <p className="muted">
        {of.by} 于 {moment(of.at)} 提出。理由：{of.reason}
      </p>
      <Changes list={of.changes} />
      <Confirmers names={rules.confirmers} />
      <p className="muted">复核或撤回后方可再次修改。</p>
    </section>
  );
}

/** The versions of a district's rules, newest first. */
export function RuleHistory({ rules, locked, onEdit }: { rules: DistrictRules; locked: boolean; onEdit: OnEdit }) {
  if (rules.versions.length === 0) {
    return <p className="muted">暂无修改记录。复核通过的修改将在此列出。</p>;
  }
  return (
    <div className="stack">
      {rules.versions.map((v) => (
        <section key={v.version} className="stack">
          <div className="year-head">
            <h3>
              第 {v.version} 版 {v.version === rules.version && <span className="tag tag-accent">现行</span>}
            </h3>
            <div className="row">
              <a href={withBase(`/api/v1/rules/file?district=${rules.district}&version=${v.version}`)}>导出此版本</a>
              {v.version !== rules.version && (
                <Button disabled={locked} onClick={() => onEdit(v.choices)}>
                  恢复至此版本
                </Button>
              )}
            </div>
          </div>
          <p className="muted">
            {moment(v.at)} 生效，{v.by}提出，{v.confirmed}复核。理由：{v.reason}
          </p>
          <Changes list={v.changes} />
        </section>
      ))}
      <section className="stack">
        <div className="year-head">
          <h3>初始规则</h3>
          <Button disabled={locked} onClick={() => onEdit({ settings: [] })}>
            恢复初始规则
          </Button>
        </div>
        <p className="muted">未选择省份，本区也未另行设定，按国家规定和系统默认值执行。</p>
      </section>
    </div>
  );
}
