import { BellOutlined } from "@ant-design/icons";
import { Drawer } from "antd";
import { lazy, Suspense, useState } from "react";
import { Link } from "react-router";
import type { Counts } from "../../api/types";
import { useIsNarrow } from "../../components/useIsNarrow";

const Messages = lazy(() => import("./Messages"));

/** The bell, and the drawer that lists the user's messages. On a phone the bell is an entry of the bottom bar. */
export function Inbox({ counts }: { counts?: Counts }) {
  const [open, setOpen] = useState(false);
  const isNarrow = useIsNarrow();
  const unread = counts?.messages ?? 0;
  const close = () => setOpen(false);
  return (
    <>
      <button
        type="button"
        className={isNarrow ? "entry" : "inbox"}
        onClick={() => setOpen(true)}
        aria-label={`消息，${unread} 条未读`}
      >
        <BellOutlined aria-hidden />
        {isNarrow && "消息"}
        {unread > 0 && <span className="entry-count num">{unread > 99 ? "99+" : unread}</span>}
      </button>
      <Drawer
        open={open}
        onClose={close}
        size={isNarrow ? "100%" : 460}
        styles={{ body: { padding: 0 } }}
        title="消息"
        destroyOnHidden
        extra={
          <Link to="/account/notify" onClick={close}>
            通知设置
          </Link>
        }
      >
        <Suspense>
          <Messages unread={unread} onClose={close} />
        </Suspense>
      </Drawer>
    </>
  );
}
