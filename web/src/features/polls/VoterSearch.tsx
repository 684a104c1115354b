import { Alert, Button } from "antd";
import { type ReactNode, useState } from "react";
import type { Voter } from "../../api/types";
import { InputField } from "../../components/InputField";
import { Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { PlainForm } from "../../components/PlainForm";
import { useVoters } from "./api";

interface Props {
  number: string;
  label: string;
  /** Shows what can be done for the voter who was found. `clear` empties the search. */
  children: (voter: Voter, clear: () => void) => ReactNode;
}

/** Finds one voter by name, flat or ballot number. Of several who match, the user has to choose one. */
export function VoterSearch({ number, label, children }: Props) {
  const [typed, setTyped] = useState("");
  const [text, setText] = useState("");
  const change = (to: string) => {
    setTyped(to);
    setText("");
  };

  return (
    <>
      <PlainForm className="stack" onSubmit={() => setText(searchTextOf(number, typed))}>
        <InputField
          label={label}
          value={typed}
          placeholder="如：张三、2-2-602、0012"
          maxLength={50}
          onChange={change}
        />
        <div>
          <Button htmlType="submit" disabled={!typed.trim()}>
            查找表决人
          </Button>
        </div>
      </PlainForm>
      {text && (
        <Matches key={text} number={number} text={text}>
          {(voter) => children(voter, () => change(""))}
        </Matches>
      )}
    </>
  );
}

/** Returns what to search for. Of a scanned ballot paper, such as «CS-2026-000731#0012», that is its number. */
export function searchTextOf(number: string, typed: string): string {
  const text = typed.trim();
  return text.startsWith(`${number}#`) ? text.slice(number.length + 1) : text;
}

function Matches({ number, text, children }: { number: string; text: string; children: (voter: Voter) => ReactNode }) {
  const pages = useVoters(number, { text });
  return (
    <Loaded query={pages} rows={2}>
      {(voters) => (
        <VoterChoice voters={voters} more={<LoadMore pages={pages} />}>
          {children}
        </VoterChoice>
      )}
    </Loaded>
  );
}

interface ChoiceProps {
  voters: Voter[];
  /** Ends the list. */
  more?: ReactNode;
  children: (voter: Voter) => ReactNode;
}

/** Lists the voters who match until one is chosen, and then names that one above `children`. */
export function VoterChoice({ voters, more, children }: ChoiceProps) {
  const [no, setNo] = useState<string>();
  if (voters.length === 0) {
    return <Alert type="warning" showIcon role="alert" title="清册中未找到，请核对，或只输入姓氏、房号再查找。" />;
  }

  const chosen = voters.length === 1 ? voters[0] : voters.find((voter) => voter.no === no);
  if (chosen) {
    return (
      <>
        <div className="row">
          <strong role="status">{describeVoter(chosen)}</strong>
          {voters.length > 1 && <Button onClick={() => setNo(undefined)}>重新选择</Button>}
        </div>
        {children(chosen)}
      </>
    );
  }

  return (
    <>
      <p role="status">找到多名表决人，请核对地址和姓名后选择。</p>
      <ul className="versions">
        {voters.map((voter) => (
          <li key={voter.no} className="version">
            <p>{describeVoter(voter)}</p>
            <Button aria-label={`选择 ${describeVoter(voter)}`} onClick={() => setNo(voter.no)}>
              选择
            </Button>
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}

function describeVoter({ no, address, names, units }: Voter): string {
  const homes = units.length > 1 ? `（${units.slice(0, 5).join("、")}${units.length > 5 ? "等" : ""}）` : "";
  return `${no} 号：${address}${homes} ${names.join("、")}`;
}
