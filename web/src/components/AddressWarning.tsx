import { Alert } from "antd";
import { reachOf } from "../lib/address";

/** Warns on screen that residents cannot open the address of a QR code. */
export function AddressWarning({ address }: { address: string | undefined }) {
  const reach = address ? reachOf(address) : "public";
  if (reach === "public") {
    return null;
  }
  const where = reach === "loopback" ? "只能在这台电脑上打开" : "是内网地址";
  return (
    <Alert
      type="warning"
      showIcon
      className="address-warning"
      title={`这里的网址${where}，居民的手机打不开，请先不要张贴或者发放`}
      description="请系统管理员设置居民使用的网址（GONGZHI_PUBLIC_URL），再从那个网址打开本页。"
    />
  );
}
