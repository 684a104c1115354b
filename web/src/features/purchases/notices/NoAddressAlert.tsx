import { Alert } from "antd";

/** Warns that notices and documents leave a blank for the address of the suppliers' pages. */
export function NoAddressAlert() {
  return (
    <Alert
      type="warning"
      showIcon
      title="还没有设置本系统对外的网址，公告和采购文件里供应商网页的网址留空"
      description="请系统管理员设置 GONGZHI_PUBLIC_URL，网址随即补上。等不及的，对外发布以前请在空白处填上供应商打得开的网址。"
    />
  );
}
