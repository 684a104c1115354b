import { DownloadOutlined, PrinterOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { App, Button } from "antd";
import { api } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { saveDownload } from "../../components/documents/api";
import { withBase } from "../../lib/base";
import { noticeListPath } from "./ticked";

interface Props {
  numbers: string[];
  /** Whether to offer the 公示名单. A procedure's card has this as `notice_list`. */
  notices?: boolean;
  /** Whether to offer the 发放表. A procedure's card has this as `payout_list`. */
  payouts?: boolean;
}

/** The buttons that make one 公示名单 and one 发放表 from ticked cases. The poster opens in a new tab, so the ticks stay. */
export function TickedLists({ numbers, notices = true, payouts = true }: Props) {
  const { message } = App.useApp();
  const download = useMutation({
    mutationFn: async () => {
      const request = api.POST("/api/v1/documents/payout-list.xlsx", { body: { cases: numbers }, parseAs: "blob" });
      saveDownload(await request);
    },
    onError: (error) => message.warning(errorMessage(error), 8),
  });
  const isEmpty = numbers.length === 0;
  return (
    <>
      {notices && (
        <Button
          icon={<PrinterOutlined aria-hidden />}
          disabled={isEmpty}
          href={withBase(noticeListPath(numbers))}
          target="_blank"
        >
          打印公示名单
        </Button>
      )}
      {payouts && (
        <Button
          icon={<DownloadOutlined aria-hidden />}
          title="尚不能付款或付款有疑点的办件另列在工作表「未列入」中"
          disabled={isEmpty}
          loading={download.isPending}
          onClick={() => download.mutate()}
        >
          导出发放表
        </Button>
      )}
    </>
  );
}
