import { App, Button, Checkbox } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Message } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { useMessages, useRead } from "./api";
import { MessageRow } from "./MessageRow";
import "./inbox.css";

/** The list in the bell's drawer: one row for each case, newest first. */
export default function Messages({ unread, onClose }: { unread: number; onClose: () => void }) {
  const [only, setOnly] = useState(false);
  const pages = useMessages(only);
  const read = useRead();
  const { message } = App.useApp();
  const newest = pages.data?.[0]?.id;

  const mark = (what: Parameters<typeof read.mutateAsync>[0]) =>
    read.mutateAsync(what).catch((error) => message.warning(errorMessage(error)));
  const markRow = (m: Message) => void mark(m.case ? { through: m.id, case: m.case } : { id: m.id });

  return (
    <>
      <div className="inbox-bar">
        <Checkbox checked={only} onChange={(e) => setOnly(e.target.checked)}>
          仅看未读
        </Checkbox>
        <Button
          type="link"
          size="small"
          disabled={unread === 0 || !newest}
          loading={read.isPending}
          onClick={() => newest && mark({ through: newest })}
        >
          全部标为已读
        </Button>
      </div>
      <LoadedPages
        pages={pages}
        total=""
        empty={<EmptyState title={only ? "暂无未读消息" : "暂无消息"} hint="到期提醒、催办和办件进展将在此显示。" />}
      >
        {(rows) => (
          <ul className="messages">
            {rows.map((m) => (
              <MessageRow key={m.id} of={m} onRead={() => markRow(m)} onClose={onClose} />
            ))}
          </ul>
        )}
      </LoadedPages>
    </>
  );
}
