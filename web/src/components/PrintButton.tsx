import { PrinterOutlined } from "@ant-design/icons";
import { Button } from "antd";

/** Prints the page as it is shown. A phone has no such button. */
export function PrintButton() {
  return (
    <Button className="only-wide" icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
      打印
    </Button>
  );
}
