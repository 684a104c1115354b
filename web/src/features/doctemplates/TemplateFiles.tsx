import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Popconfirm } from "antd";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { DocumentKind } from "../../api/types";
import { DocumentView } from "../../components/documents/DocumentView";
import { FileButton } from "../../components/FileButton";
import { Loaded } from "../../components/Loaded";
import { moment } from "../../lib/dates";
import { checkTemplate, readRedHead, resetTemplate, saveTemplate, templateLink, useSample } from "./api";

/** The template in force with its preview. A chosen file is checked and previewed before it is saved. */
export function TemplateFiles({ district, kind }: { district: string; kind: DocumentKind }) {
  const path = { district, kind: kind.key };
  const [now] = kind.versions;
  const client = useQueryClient();
  const { message } = App.useApp();
  const sample = useSample(path, now?.version ?? 0);
  const check = useMutation({ mutationFn: (file: File) => checkTemplate(path, file) });
  const change = useMutation({
    mutationFn: (file?: File) => (file ? saveTemplate(path, file) : resetTemplate(path)),
    onSuccess: (version) => {
      check.reset();
      message.success(version.name ? "已启用新模板" : "已恢复内置模板");
    },
    onSettled: () => client.invalidateQueries({ queryKey: keys.documentTemplates() }),
  });
  const choose = (file: File) => {
    change.reset();
    check.mutate(file);
  };
  // A red head (红头) is the letterhead of an official document, with the issuer's name in red. The server supplies a
  // template in that style, which is then checked and previewed like an uploaded file.
  const redHead = useMutation({ mutationFn: () => readRedHead(path), onSuccess: choose });
  const error = check.error ?? change.error ?? redHead.error;
  return (
    <div className="stack">
      <p>
        当前使用：<strong>{now?.name ? `“${now.name}”` : "内置模板"}</strong>
      </p>
      <div className="document-buttons">
        <Button href={templateLink(path, now?.version ?? 0)} download>
          下载模板
        </Button>
        <FileButton loading={check.isPending} label="模板文件" onFile={choose}>
          上传模板
        </FileButton>
        {kind.red_head && (
          <Button loading={redHead.isPending} onClick={() => redHead.mutate()}>
            改用红头式样
          </Button>
        )}
        {now?.name && (
          <Popconfirm title="此后成文的文书改用内置模板？" okText="恢复" onConfirm={() => change.mutate(undefined)}>
            <Button>恢复内置模板</Button>
          </Popconfirm>
        )}
      </div>
      {error && <Alert type="error" showIcon title="模板更换失败" description={errorMessage(error)} />}
      {check.data && (
        <Alert
          type={check.data.word_only || check.data.notes ? "warning" : "info"}
          showIcon
          title={`“${check.variables.name}”检查通过，尚未保存。请查看下方预览。`}
          description={
            <>
              <Review of={check.data} />
              <span className="document-buttons">
                <Button type="primary" loading={change.isPending} onClick={() => change.mutate(check.variables)}>
                  启用该模板
                </Button>
                <Button onClick={() => check.reset()}>取消</Button>
              </span>
            </>
          }
        />
      )}
      <h2>示例数据预览</h2>
      {check.data ? (
        <DocumentView html={check.data.html} small />
      ) : (
        <Loaded query={sample}>{(html) => <DocumentView html={html} small />}</Loaded>
      )}
      {now && (
        <details>
          <summary>历次版本</summary>
          <ul>
            {kind.versions.map((v) => (
              <li key={v.version}>
                <a href={templateLink(path, v.version)}>{v.name || "内置模板"}</a>{" "}
                <span className="muted">
                  {v.by} {moment(v.at)} 起
                </span>
              </li>
            ))}
            <li>
              <a href={templateLink(path, 0)}>内置模板</a>
            </li>
          </ul>
        </details>
      )}
    </div>
  );
}

/** What the preview cannot show of a checked file, and what the check has changed in it. */
function Review({ of: { word_only, notes } }: { of: Awaited<ReturnType<typeof checkTemplate>> }) {
  if (!word_only && !notes) {
    return null;
  }
  return (
    <ul aria-label="注意事项">
      {word_only && (
        <li>此类文书须下载 Word 文件后打印，文件格式不受影响。网页无法准确显示的内容：{word_only.join("；")}。</li>
      )}
      {notes?.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}
