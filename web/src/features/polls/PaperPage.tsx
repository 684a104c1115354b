import { Alert } from "antd";
import { useRef } from "react";
import { useParams } from "react-router";
import { Loaded } from "../../components/Loaded";
import { usePaperEntry } from "./api";
import type { EntryFormHandle } from "./EntryForm";
import { PaperForm } from "./PaperForm";
import { SheetButtons } from "./SheetLists";
import "./poll.css";

/** The page of those whom the organiser has named to enter paper ballots. They need not see the case. */
export function Component() {
  const { number = "" } = useParams();
  const form = useRef<EntryFormHandle>(null);
  return (
    <div className="page">
      <Loaded query={usePaperEntry(number)} rows={8}>
        {(poll) => (
          <div className="stack">
            <h1>录票：{poll.title}</h1>
            <p>{poll.question}</p>
            {poll.entering && <Alert type="warning" showIcon title="表决已经截止，只能录入截止以前收到的票。" />}
            {poll.waiting.length > 0 && (
              <SheetButtons
                sheets={poll.waiting.map((voter) => ({ voter }))}
                take={(voter) => form.current?.take(voter)}
              />
            )}
            {poll.open ? (
              <PaperForm poll={poll} ref={form} />
            ) : (
              <Alert type="info" showIcon title="现在不在表决期内，不能录入。" />
            )}
          </div>
        )}
      </Loaded>
    </div>
  );
}
