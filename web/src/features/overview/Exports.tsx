import { DownloadOutlined, EllipsisOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { App, Button, Dropdown } from "antd";
import { api } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Briefing, Filter } from "../../api/types";
import { type Download, saveDownload } from "../../components/documents/api";
import { compact } from "../../lib/filters";

const labels = { month: "导出月报", last_month: "导出月报", quarter: "导出季报", year: "导出年报" };

/** The page as a Word file, and a menu that prints it or exports the tables of tasks. */
export function Exports({ query, days }: { query: Filter<"briefing">; days: Briefing["period"]["days"] }) {
  const { message } = App.useApp();
  const download = useMutation({
    mutationFn: async (request: Promise<Download>) => saveDownload(await request),
    onError: (error) => message.warning(errorMessage(error), 8),
  });

  const unit = compact({ unit: query.area });
  const word = () => api.GET("/api/v1/briefing.docx", { params: { query }, parseAs: "blob" });
  const durations = () =>
    api.GET("/api/v1/reports/performance.xlsx", { params: { query: { ...days, ...unit } }, parseAs: "blob" });
  const tasks = () => api.GET("/api/v1/board/deadlines.xlsx", { params: { query: unit }, parseAs: "blob" });
  const items = [
    { key: "print", label: "打印", onClick: () => window.print() },
    { key: "durations", label: "导出效能报表", onClick: () => download.mutate(durations()) },
    { key: "tasks", label: "导出未办的待办", onClick: () => download.mutate(tasks()) },
  ];

  return (
    <>
      <Button
        type="primary"
        icon={<DownloadOutlined aria-hidden />}
        loading={download.isPending}
        onClick={() => download.mutate(word())}
      >
        {labels[query.period ?? "month"]}
      </Button>
      <Dropdown menu={{ items }} trigger={["click"]} placement="bottomRight" rootClassName="briefing-menu">
        <Button aria-label="打印和其他导出" icon={<EllipsisOutlined aria-hidden />} />
      </Dropdown>
    </>
  );
}
