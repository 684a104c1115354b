import { Alert } from "antd";
import { reachOf } from "../lib/address";

/** Warns on screen that residents cannot open the address of a QR code. */
export function AddressWarning({ address }: { address: string | undefined }) {
  const reach = address ? reachOf(address) : "public";
  if (reach === "public") {
    return null;
  }
  const where = reach === "loopback" ? "仅限本机访问" : "为内网地址";
  return (
    <Alert
      type="warning"
      showIcon
      className="address-warning"
      title={`本页网址${where}，居民的手机无法打开，请暂勿张贴或发放`}
      description="请系统管理员设置居民使用的网址（GONGZHI_PUBLIC_URL），再通过该网址打开本页。"
    />
  );
}
