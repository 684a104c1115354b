import { Alert } from "antd";
import { useRef } from "react";
import { useMatch, useParams } from "react-router";
import type { DoorView } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { enterDoor, useEntryView } from "./api";
import { DoorForm } from "./DoorForm";
import { DoorHomes } from "./DoorHomes";
import { EntryForm, type EntryFormHandle } from "./EntryForm";
import { describeEntry, PaperForm } from "./PaperForm";
import { SheetButtons } from "./SheetLists";
import "./poll.css";

/**
 * The page on which helpers named by the organiser enter door-to-door or paper ballots. They need no access to the
 * case.
 */
export function Component() {
  const { number = "" } = useParams();
  const channel = useMatch("/polls/:number/paper") ? "paper" : "door";
  return (
    <div className="page">
      <Loaded query={useEntryView(number, channel)} rows={8}>
        {(view) => (
          <div className="stack">
            <h1>
              {channel === "paper" ? "录票" : "入户收票"}：{view.title}
            </h1>
            <p>{view.question}</p>
            {view.open ? (
              <Forms view={view} channel={channel} />
            ) : (
              <Alert type="info" showIcon title="当前不在表决期内，无法录入。" />
            )}
          </div>
        )}
      </Loaded>
    </div>
  );
}

function Forms({ view, channel }: { view: DoorView; channel: "door" | "paper" }) {
  const secondEntry = useRef<EntryFormHandle>(null);
  const doorEntry = useRef<EntryFormHandle>(null);
  return (
    <>
      {view.entering && <Alert type="warning" showIcon title="表决已截止，仅可录入截止前收到的表决票。" />}
      {view.waiting.length > 0 && (
        <SheetButtons
          sheets={view.waiting.map((voter) => ({ voter }))}
          take={(voter) => secondEntry.current?.take(voter)}
        />
      )}
      {channel === "door" && !view.entering && (
        <DoorHomes number={view.number} take={(voter) => doorEntry.current?.take(voter)} />
      )}
      {channel === "paper" ? (
        <PaperForm poll={view} ref={secondEntry} />
      ) : (
        <div className="bars">
          <DoorForm door={view} ref={doorEntry} />
          <EntryForm
            ref={secondEntry}
            poll={view}
            name="confirmation"
            title="确认您见证的表决票"
            hint="请对照原票复录，一致后方可计票。"
            action="确认"
            send={(entry, header) => enterDoor(view.number, entry, header)}
            done={(entry, { sheet, tracker }) => describeEntry(entry, sheet, tracker)}
          />
        </div>
      )}
    </>
  );
}
