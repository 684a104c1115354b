import { Button } from "antd";
import type { Attachment } from "../../api/types";

interface Props {
  /** The attachments of the filing. */
  filed: Attachment[];
  value: Attachment[];
  onChange: (files: Attachment[]) => void;
}

/**
 * Offers the files of the filing for an answer, whoever has uploaded them, so that nobody uploads one twice. The user
 * chooses each, because the answer may publish it.
 */
export function FiledFiles({ filed, value, onChange }: Props) {
  const offered = filed.filter((file) => !file.field && !value.some((f) => f.id === file.id));
  return offered.map((file) => (
    <p key={file.id}>
      <span className="muted">发起时已上传：{file.name} </span>
      <Button size="small" aria-label={`选用文件 ${file.name}`} onClick={() => onChange([...value, file])}>
        选用文件
      </Button>
    </p>
  ));
}
