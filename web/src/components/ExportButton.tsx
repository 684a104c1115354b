import { DownloadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { App, Button } from "antd";
import { errorMessage } from "../api/errors";
import { type Download, saveDownload } from "./documents/api";

interface Props {
  request: () => Promise<Download>;
  /** The tooltip, which by default describes the export of a filtered list. */
  hint?: string;
}

/** Downloads a list as a workbook. Unlike a link, it shows why the server refused. */
export function ExportButton({ request, hint = "按当前筛选条件导出，每次最多 20000 行" }: Props) {
  const { message } = App.useApp();
  const download = useMutation({
    mutationFn: async () => saveDownload(await request()),
    onError: (error) => message.warning(errorMessage(error), 8),
  });
  return (
    <Button
      icon={<DownloadOutlined aria-hidden />}
      title={hint}
      loading={download.isPending}
      onClick={() => download.mutate()}
    >
      导出 Excel
    </Button>
  );
}
