import { DownloadOutlined } from "@ant-design/icons";
import { Button } from "antd";
import type { ComponentProps } from "react";

/** A link to a file, with the download icon. */
export function DownloadLink({ children, ...link }: ComponentProps<"a">) {
  return (
    <a {...link}>
      <DownloadOutlined aria-hidden /> {children}
    </a>
  );
}

/** A button that links to a workbook. Use `ExportButton` where the server may refuse the export. */
export function WorkbookButton({
  href,
  className,
  label = "导出 Excel",
}: {
  href: string;
  className?: string;
  label?: string;
}) {
  return (
    <Button className={className} icon={<DownloadOutlined aria-hidden />} href={href} download>
      {label}
    </Button>
  );
}
