import { DownloadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { App, Button } from "antd";
import { data } from "../api/client";
import { errorMessage } from "../api/errors";
import { useToday } from "../app/now";
import { saveBlob } from "../lib/files";

interface Props {
  /** The file name, to which the date is appended. */
  name: string;
  request: () => Promise<{ data?: Blob }>;
  /** The tooltip, which by default describes the export of a filtered list. */
  hint?: string;
}

/** Downloads a list as a workbook. Unlike a link, it shows why the server refused. */
export function ExportButton({ name, request, hint = "按当前筛选条件导出，每次最多 20000 行" }: Props) {
  const { message } = App.useApp();
  const today = useToday();
  const download = useMutation({
    mutationFn: async () => saveBlob(`${name} ${today}.xlsx`, await data(request())),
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
