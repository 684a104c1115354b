import { App } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import { FileButton } from "../../components/FileButton";
import { base64Of } from "./decode";

// The server takes 96 KB of UTF-8, which is about twice as much in UTF-16. In base64 it must fit a request of 256 KB.
const maxBytes = 190 << 10;

/** Reads the file of a definition, and hands on its bytes in base64. */
export function ImportButton({ children, onFile }: { children: string; onFile: (bytes: string) => Promise<unknown> }) {
  const { modal } = App.useApp();
  const [busy, setBusy] = useState(false);
  const read = async (file: File) => {
    const refuse = (content: string) => modal.warning({ title: `未能导入 ${file.name}`, content, okText: "知道了" });
    if (file.size > maxBytes) {
      return refuse("文件过大，可能不是事项定义。请选择从「事项设计」导出的文件。");
    }
    setBusy(true);
    try {
      const bytes = base64Of(new Uint8Array(await file.arrayBuffer()));
      await (bytes ? onFile(bytes) : refuse("文件为空。请选择从「事项设计」导出的文件。"));
    } catch (error) {
      refuse(errorMessage(error));
    }
    setBusy(false);
  };
  return (
    <FileButton loading={busy} accept=".yaml,.yml,.json,.txt" onFile={read}>
      {children}
    </FileButton>
  );
}
