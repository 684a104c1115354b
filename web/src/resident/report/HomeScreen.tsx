import { Problem, Screen } from "../Screen";
import type { PublicForm } from "./api";
import { Danger } from "./Danger";
import { drafts } from "./draft";
import { takesReports } from "./form";
import type { Navigate } from "./place";
import { savedReports } from "./savedReports";

interface Props {
  /** None while they are on their way. */
  forms?: PublicForm[];
  problem?: string;
  go: Navigate;
  onRetry: () => void;
}

/**
 * The first screen for residents: emergency numbers, the forms for a new report, and the reports saved on this phone.
 */
export function HomeScreen({ forms, problem, go, onRetry }: Props) {
  const kept = savedReports();
  const begun = drafts();
  const only = forms?.length === 1 ? forms[0] : undefined;
  const reports = takesReports(forms);
  return (
    <Screen
      title={reports ? (forms?.some((f) => f.application) ? "我要报事、办事" : "我要报事") : (only?.name ?? "网上办事")}
    >
      {reports && <Danger />}
      {!forms && !problem && <p role="status">正在打开，请稍候…</p>}
      {!forms && problem && (
        <>
          <Problem>{problem}</Problem>
          <button type="button" className="r-button r-main-button" onClick={onRetry}>
            重试
          </button>
        </>
      )}
      {forms?.length === 0 && <p className="r-state">网上报事尚未开通。请拨打 12345，或联系网格员、社区。</p>}
      {only && (
        <>
          <p>{only.summary}无需注册。</p>
          <button type="button" className="r-button r-main-button" onClick={() => go({ at: "form", kind: only.kind })}>
            {begun[only.kind] ? "继续填写" : "开始填写"}
          </button>
        </>
      )}
      {forms && forms.length > 1 && (
        <section aria-labelledby="forms">
          <h2 id="forms">请选择事项</h2>
          <div className="r-choices">
            {forms.map((f) => (
              <button
                key={f.kind}
                type="button"
                className="r-button r-card"
                onClick={() => go({ at: "form", kind: f.kind })}
              >
                {f.district} · {f.name}
                <span>{begun[f.kind] ? "上次未填写完毕，可继续填写。" : f.summary}</span>
              </button>
            ))}
          </div>
        </section>
      )}
      {kept.length > 0 && (
        <section aria-labelledby="mine">
          <h2 id="mine">{kept.some((m) => m.application) ? "我的提交记录" : "我的报事记录"}</h2>
          <div className="r-choices">
            {kept.map((m) => (
              <button
                key={m.code}
                type="button"
                className="r-button r-card"
                onClick={() => go({ at: "follow", code: m.code })}
              >
                {m.title}
                <span>{m.number}</span>
              </button>
            ))}
          </div>
        </section>
      )}
      <button type="button" className="r-button" onClick={() => go({ at: "code" })}>
        凭查询码查看进展
      </button>
    </Screen>
  );
}
