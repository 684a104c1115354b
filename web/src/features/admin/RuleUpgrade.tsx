import { UploadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Alert } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { FileButton } from "../../components/FileButton";
import { readText } from "./ruleDraft";

/**
 * Previews how a new rule pack (a file of legal periods and limits) would change the district's rules, before the
 * release that contains it is installed.
 */
export function RuleUpgrade() {
  const preview = useMutation({
    mutationFn: async (file: File) => data(api.POST("/api/v1/rules/preview", { body: { text: await readText(file) } })),
  });
  const pack = preview.data;
  return (
    <div className="stack">
      <p className="muted">选择新版程序中的规则配置文件，可预览国家规定和系统默认数值的变化。对比结果不保存。</p>
      <div>
        <FileButton
          icon={<UploadOutlined aria-hidden />}
          loading={preview.isPending}
          accept=".json"
          label="新版程序的规则文件"
          onFile={(file) => preview.mutate(file)}
        >
          选择文件对比
        </FileButton>
      </div>
      <div className="stack" aria-live="polite">
        {preview.error && <Alert type="warning" showIcon title={errorMessage(preview.error)} />}
        {pack && (
          <>
            <h2>
              {pack.name}：{pack.was} → {pack.version}
            </h2>
            <h3>{pack.figures.length > 0 ? "以下变化适用于升级后发起的办件" : "各项数值均与现行规则一致。"}</h3>
            {pack.figures.map((f) => (
              <p key={f.title}>
                {f.title}：{f.was} → <strong>{f.is}</strong>{" "}
                {f.fixed && <span className="tag tag-red">法定数值，请核对依据</span>}
              </p>
            ))}
            <h3>在办件均不受影响，仍按发起时的规则办理</h3>
            {pack.cases.map((c) => (
              <p key={c.number}>
                <span className="num">{c.number}</span> {c.title}
                <span className="muted">：{c.figures.map((f) => `${f.title}仍为 ${f.was}`).join("；")}</span>
              </p>
            ))}
            {pack.more && <p className="muted">仅对比最近发起的 200 件。</p>}
          </>
        )}
      </div>
    </div>
  );
}
