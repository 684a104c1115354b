import { Alert } from "antd";
import { useRef } from "react";
import { useParams } from "react-router";
import type { DoorView } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { enterDoor, useDoor } from "./api";
import { DoorForm } from "./DoorForm";
import { EntryForm, type EntryFormHandle } from "./EntryForm";
import { describeEntry } from "./PaperForm";
import { SheetButtons } from "./SheetLists";
import "./poll.css";

/** The page of those who go from door to door: they take ballots, and confirm those that they have witnessed. */
export function Component() {
  const { number = "" } = useParams();
  return (
    <div className="page">
      <Loaded query={useDoor(number)} rows={8}>
        {(door) => (
          <div className="stack">
            <h1>入户收票：{door.title}</h1>
            <p>{door.question}</p>
            {door.open ? <Forms door={door} /> : <Alert type="info" showIcon title="现在不在表决期内，不能录入。" />}
          </div>
        )}
      </Loaded>
    </div>
  );
}

function Forms({ door }: { door: DoorView }) {
  const confirmation = useRef<EntryFormHandle>(null);
  return (
    <>
      {door.entering && <Alert type="warning" showIcon title="表决已经截止，只能录入截止以前收到的票。" />}
      {door.waiting.length > 0 && (
        <SheetButtons
          sheets={door.waiting.map((voter) => ({ voter }))}
          take={(voter) => confirmation.current?.take(voter)}
        />
      )}
      <div className="bars">
        <DoorForm door={door} />
        <EntryForm
          ref={confirmation}
          poll={door}
          name="confirmation"
          title="确认我见证的票"
          hint="对照原票再录一遍，一致才计票。"
          action="确认"
          missing={[]}
          send={(entry, header) => enterDoor(door.number, entry, header)}
          done={(entry, { sheet, tracker }) => describeEntry(entry, sheet, tracker)}
        />
      </div>
    </>
  );
}
