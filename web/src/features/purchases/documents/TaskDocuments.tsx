import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Modal } from "antd";
import { api, data } from "../../../api/client";
import { errorMessage } from "../../../api/errors";
import type { SlotProps } from "../../../app/feature";
import { DocumentList } from "../../../components/documents/DocumentList";
import { DocumentView } from "../../../components/documents/DocumentView";
import { saveBlob } from "../../../lib/files";
import { stageDocuments } from "./stages";

/** The documents that a task needs, with drafts of what is being entered. */
export default function TaskDocuments({ detail, stage = "", answer, opinion, form }: SlotProps["answerBrief"]) {
  const { number } = detail.case;
  const { drafts, recorded } = stageDocuments(detail, stage) ?? {};
  const draft = useMutation({
    mutationFn: (kind: string) =>
      data(
        api.POST("/api/v1/cases/{number}/document-drafts", {
          params: { path: { number } },
          body: { kind, stage, answer, opinion, form },
        }),
      ),
  });
  const made = draft.data;
  const download = () => {
    if (made) {
      saveBlob(`${made.title}.docx`, new Blob([Uint8Array.from(atob(made.word), (c) => c.charCodeAt(0))]));
    }
  };
  return (
    <section className="field" aria-label="本环节文书">
      <p className="field-label">本环节文书</p>
      {recorded && <DocumentList number={number} kinds={recorded} />}
      {drafts && (
        <>
          <p className="muted">文书按当前填写的内容生成，无需上传。</p>
          <span className="document-buttons">
            {drafts.map(([kind, name]) => (
              <Button
                key={kind}
                loading={draft.isPending && draft.variables === kind}
                onClick={() => draft.mutate(kind)}
              >
                预览{name}
              </Button>
            ))}
          </span>
          {draft.error && <Alert type="warning" title={errorMessage(draft.error)} />}
        </>
      )}
      <Modal
        open={made !== undefined}
        title={made?.title}
        width={1180}
        okText="下载 Word 文件"
        cancelText="关闭"
        onOk={download}
        onCancel={draft.reset}
      >
        {made && <DocumentView html={made.html} />}
      </Modal>
    </section>
  );
}
