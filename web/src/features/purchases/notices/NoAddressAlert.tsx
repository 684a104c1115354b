import { Alert } from "antd";

/** Warns that notices and documents leave a blank for the address of the suppliers' pages. */
export function NoAddressAlert() {
  return (
    <Alert
      type="warning"
      showIcon
      title="尚未设置本系统的对外网址，公告和采购文件中的供应商网页的网址暂时留空"
      description="请联系系统管理员设置，设置后网址自动补全。如急需发布，请先在空白处填写供应商可访问的网址。"
    />
  );
}
