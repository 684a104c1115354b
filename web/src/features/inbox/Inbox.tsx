import { BellOutlined } from "@ant-design/icons";
import { App, Button, Drawer, Switch } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { Counts, Message } from "../../api/types";
import { features } from "../../app/features";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { useIsNarrow } from "../../components/useIsNarrow";
import { moment } from "../../lib/dates";
import { useMessages, useRead } from "./api";
import { caseLinkOf } from "./caseLink";
import "./inbox.css";

/** The bell button in the top bar, and the drawer that lists the user's notifications, newest first. */
export function Inbox({ counts }: { counts?: Counts }) {
  const [open, setOpen] = useState(false);
  const isNarrow = useIsNarrow();
  const unread = counts?.messages ?? 0;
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
        onClose={() => setOpen(false)}
        size={isNarrow ? "100%" : 460}
        title="消息"
        destroyOnHidden
        extra={
          <Link to="/account/notify" onClick={() => setOpen(false)}>
            通知设置
          </Link>
        }
      >
        <Messages unread={unread} copied={counts?.copied ?? 0} onClose={() => setOpen(false)} />
      </Drawer>
    </>
  );
}

function Messages({ unread, copied, onClose }: { unread: number; copied: number; onClose: () => void }) {
  const [only, setOnly] = useState(false);
  const pages = useMessages(only);
  const read = useRead();
  const { message } = App.useApp();
  const newest = pages.data?.[0]?.id;
  const mark = async (what: Parameters<typeof read.mutateAsync>[0]) => {
    try {
      await read.mutateAsync(what);
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  return (
    <div className="stack">
      <div className="row inbox-bar">
        <span className="row">
          <Switch size="small" checked={only} onChange={setOnly} aria-label="仅看未读" /> 仅看未读
        </span>
        <Button
          size="small"
          disabled={unread === 0 || !newest}
          loading={read.isPending}
          onClick={() => newest && mark({ through: newest })}
        >
          全部标为已读
        </Button>
      </div>
      <p>
        <Link to="/desk?tab=copies&unread=1" onClick={onClose}>
          抄送给我的，{copied} 件未阅
        </Link>
      </p>
      <LoadedPages
        pages={pages}
        empty={
          <EmptyState title={only ? "暂无未读消息" : "暂无消息"} hint="新待办、到期提醒、催办和抄送消息将在此显示。" />
        }
      >
        {(rows) => (
          <ul className="messages">
            {rows.map((m) => (
              <MessageItem key={m.id} of={m} onRead={() => mark({ id: m.id })} onClose={onClose} />
            ))}
          </ul>
        )}
      </LoadedPages>
    </div>
  );
}

/** Where messages lead that are answered outside a case. */
const targets: Partial<Record<Message["kind"], string>> = {
  prepared: "/desk",
  returned: "/desk",
  review: "/ops",
  verify: "/admin/checks",
  system: "/systems",
  feedback: "/feedback?tab=waiting",
  feedback_answer: "/feedback?tab=own",
};

function MessageItem({ of, onRead, onClose }: { of: Message; onRead: () => void; onClose: () => void }) {
  const target =
    of.page ?? targets[of.kind] ?? features.map((f) => f.messageTarget?.(of)).find(Boolean) ?? caseLinkOf(of);
  const links = features.flatMap((f) => f.messageLinks?.(of) ?? []);
  for (const number of of.case ? [] : (of.cases ?? [])) {
    links.push({ to: `/cases/${encodeURIComponent(number)}`, label: number });
  }
  const kind = `${of.kind_title}：`; // the tag says it
  const subject = of.subject.startsWith(kind) ? of.subject.slice(kind.length) : of.subject;
  const follow = () => {
    if (of.unread) {
      onRead();
    }
    onClose();
  };
  return (
    <li className={of.unread ? "message message-unread" : "message"}>
      <p className="row message-head">
        <span className={`tag ${of.kind === "red" ? "tag-red" : of.kind === "yellow" ? "tag-yellow" : "tag-grey"}`}>
          {of.kind_title}
        </span>
        {of.unread && <span className="tag tag-accent">未读</span>}
        <span className="muted num">{moment(of.at)}</span>
      </p>
      {target ? (
        <Link to={target} className="message-subject" onClick={follow}>
          {subject}
        </Link>
      ) : (
        <p className="message-subject">{subject}</p>
      )}
      <p className="pre">{of.text}</p>
      {links.map(({ to, label, primary }) => (
        <Link key={to} to={to} onClick={follow}>
          <Button size="small" type={primary ? "primary" : "default"}>
            {label}
          </Button>
        </Link>
      ))}
      {of.unread && (
        <Button
          size="small"
          type="link"
          className="message-read"
          onClick={onRead}
          aria-label={`标为已读：${of.subject}`}
        >
          标为已读
        </Button>
      )}
    </li>
  );
}
