import { useMutation } from "@tanstack/react-query";
import { App, Button } from "antd";
import { errorMessage } from "../../api/errors";
import { LinkButton } from "../LinkButton";
import { downloadDocuments } from "./api";
import { type DocumentChoice, documentPrintPath } from "./choice";
import "./documents.css";

/** Preview, print and download of some documents. With `wordOnly` a browser cannot print their template. */
export function DocumentButtons({ wordOnly, ...choice }: DocumentChoice & { wordOnly: boolean | undefined }) {
  if (wordOnly) {
    return (
      <span className="document-buttons">
        <span className="muted">本区模板须使用 Word 打印</span>
        <DownloadButton {...choice} />
      </span>
    );
  }
  return (
    <span className="document-buttons">
      <LinkButton to={documentPrintPath(choice)} tabIndex={-1}>
        预览
      </LinkButton>
      <LinkButton to={documentPrintPath(choice, true)} tabIndex={-1}>
        打印
      </LinkButton>
      <DownloadButton {...choice} />
    </span>
  );
}

/** Unlike a link, it shows why the server refused. */
export function DownloadButton(choice: DocumentChoice) {
  const { message } = App.useApp();
  const download = useMutation({
    mutationFn: () => downloadDocuments(choice),
    onError: (error) => message.warning(errorMessage(error), 8),
  });
  return (
    <Button loading={download.isPending} onClick={() => download.mutate()}>
      下载 Word 文件
    </Button>
  );
}
