import { CloseOutlined, InfoCircleOutlined } from "@ant-design/icons";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Button } from "antd";
import { useEffect, useState } from "react";
import { useLocation } from "react-router";
import { api, data } from "../../api/client";
import { Loaded } from "../../components/Loaded";
import { dayOf, daysBetween } from "../../lib/dates";
import { useMe } from "../session";
import { JumpOutcome } from "./JumpOutcome";
import { type Jump, type Note, noteKey } from "./note";

/** The note below the clock. It stays until it is closed, or its page is left. */
export default function ClockNote({ note }: { note: Note }) {
  const client = useQueryClient();
  const { pathname } = useLocation();
  const [openedAt] = useState(pathname);
  useEffect(() => {
    if (pathname !== openedAt) {
      client.setQueryData(noteKey, null);
    }
  }, [client, pathname, openedAt]);

  return (
    <div className={"hint" in note ? "demo-note demo-hint" : "demo-note"} role="status">
      <Button
        type="text"
        size="small"
        icon={<CloseOutlined aria-hidden />}
        aria-label="关闭演练提示"
        onClick={() => client.setQueryData(noteKey, null)}
      />
      {"hint" in note ? (
        <div className="demo-note-head">
          <InfoCircleOutlined aria-hidden />
          <p>{note.hint}</p>
          <p lang="en" className="muted">
            {note.english}
          </p>
        </div>
      ) : (
        <Jumped jump={note} />
      )}
    </div>
  );
}

/** The cases record their reminders within moments of a jump, so the list is read again for some seconds. */
function Jumped({ jump }: { jump: Jump }) {
  const { fictional } = useMe();
  const query = useQuery({
    queryKey: ["demo-reminders", jump],
    queryFn: () => data(api.GET("/api/v1/clock/reminders", { params: { query: { after: jump.position } } })),
    refetchInterval: ({ state }) => (state.dataUpdateCount < 8 ? 1000 : false),
  });
  const days = daysBetween(dayOf(jump.from), dayOf(jump.to));
  return (
    <Loaded query={query} rows={2}>
      {(cases) => <JumpOutcome days={days} cases={cases} english={fictional} />}
    </Loaded>
  );
}
