// Shows the publication status of a procedure, in the list and on its own page.
import { QrcodeOutlined } from "@ant-design/icons";
import { Button, Modal } from "antd";
import { useState } from "react";
import { AddressWarning } from "../../components/AddressWarning";
import { Qr } from "../../components/Qr";
import { reachOf } from "../../lib/address";
import { fullUrl } from "../../lib/base";
import { saveText } from "../../lib/files";
import { drawQr } from "../../lib/qr";
import { statesOf } from "./labels";
import type { Row } from "./types";

export function States({ row }: { row: Row }) {
  return statesOf(row).map(({ text, tone }) => (
    <span key={text} className={`tag tag-${tone}`}>
      {text}
    </span>
  ));
}

/** Where residents file a public procedure that is in force. */
export function PublicAddress({ row }: { row: Row }) {
  const [open, setOpen] = useState(false);
  if (!row.public || row.version === 0 || row.retired) {
    return null;
  }
  const address = fullUrl(`/bs?kind=${encodeURIComponent(row.kind)}`);
  const keep = () => {
    const { size, path } = drawQr(address);
    const picture = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size} ${size}" width="600" height="600" shape-rendering="crispEdges"><rect width="${size}" height="${size}" fill="#fff"/><path d="${path}"/></svg>`;
    saveText(`${row.name}-二维码.svg`, picture, "image/svg+xml");
  };
  return (
    <>
      <Button icon={<QrcodeOutlined aria-hidden />} onClick={() => setOpen(true)}>
        居民入口
      </Button>
      <Modal
        open={open}
        title={`${row.name}：居民入口`}
        width={400}
        footer={<Button onClick={keep}>保存二维码</Button>}
        onCancel={() => setOpen(false)}
      >
        <div className="def-address">
          <Qr text={address} label={`${row.name}的二维码`} />
          <a href={address} target="_blank" rel="noreferrer">
            {address}
          </a>
          <AddressWarning address={address} />
          {reachOf(address) === "public" && (
            <p className="muted">二维码可张贴于楼道或发送至居民群。发布新版本后，地址不变。</p>
          )}
        </div>
      </Modal>
    </>
  );
}
