import { useCallback, useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/errors";
import type { OpenedVote, VoteReceipt } from "../api/types";
import { withBase } from "../lib/base";
import { choiceLabels, codeProblem, plainCode } from "../lib/votes";
import { BallotScreen } from "./BallotScreen";
import { CodeScreen } from "./CodeScreen";
import { Frame } from "./Frame";
import { forget } from "./pending";
import { ReceiptScreen } from "./ReceiptScreen";
import { keepReceipt, openWithReceipt } from "./receipts";

type Where = "code" | "ballot" | "receipt";

/**
 * The page on which a resident votes, in three screens: personal code, ballot and receipt. No screen has a time limit,
 * and input is kept between them.
 */
export function VotePage() {
  const [said, setSaid] = useState("");
  const [opened, setOpened] = useState<OpenedVote>();
  const voters = opened?.voter.weight.area ? "业主" : "居民"; // only owners vote with an area
  return (
    <Frame name={opened ? `${opened.poll.estate}${voters}表决` : "共治 · 表决"}>
      {/* The live region is rendered while empty, because screen readers ignore one that appears with its text. */}
      <p className="r-hidden" role="status">
        {said}
      </p>
      <Screens opened={opened} setOpened={setOpened} onSay={setSaid} />
    </Frame>
  );
}

interface ScreensProps {
  opened?: OpenedVote;
  setOpened: (vote?: OpenedVote) => void;
  onSay: (words: string) => void;
}

function Screens({ opened, setOpened, onSay }: ScreensProps) {
  const [where, setWhere] = useState<Where>("code");
  const [code, setCode] = useState(() => plainCode(given()));
  const [cast, setCast] = useState<VoteReceipt>();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  // Only the latest request counts, so that a slow answer for a former code does not replace the ballot of a newer one.
  const requests = useRef(0);

  const open = useCallback(
    async (text: string, tracker?: string) => {
      const wrong = codeProblem(text);
      if (wrong) {
        setProblem(wrong);
        return;
      }
      const plain = plainCode(text);
      const request = ++requests.current;
      setBusy(true);
      setProblem(undefined);
      try {
        const vote = await openWithReceipt(plain, tracker);
        if (request !== requests.current) {
          return;
        }
        keep(plain);
        setCode(plain);
        setOpened(vote);
        setCast(undefined);
        onSay("");
        setWhere("ballot");
      } catch (error) {
        if (request === requests.current) {
          setProblem(errorMessage(error));
        }
      } finally {
        if (request === requests.current) {
          setBusy(false);
        }
      }
    },
    [onSay, setOpened],
  );

  // A link from the letter carries the code; another link opened in the same tab begins anew.
  useEffect(() => {
    const follow = () => {
      const text = given();
      setWhere("code");
      setCode(plainCode(text));
      if (text) {
        void open(text);
      }
    };
    follow();
    window.addEventListener("hashchange", follow);
    return () => window.removeEventListener("hashchange", follow);
  }, [open]);

  const leave = () => {
    forget();
    setOpened(undefined);
    setCast(undefined);
    onSay("");
    setCode("");
    setProblem(undefined);
    // The code leaves the address too: the phone may be handed to somebody else.
    window.history.replaceState(null, "", withBase("/v"));
    setWhere("code");
  };

  if (where === "code" || !opened) {
    return <CodeScreen code={code} busy={busy} problem={problem} onOpen={open} />;
  }
  const [latest, ...earlier] = opened.ballots;
  const receipt = cast ?? latest;
  if (where === "receipt" && receipt) {
    return (
      <ReceiptScreen
        receipt={receipt}
        earlier={cast ? opened.ballots : earlier}
        fresh={Boolean(cast)}
        vote={opened}
        onBack={() => open(code, receipt.tracker)}
        onLeave={leave}
      />
    );
  }
  return (
    <BallotScreen
      key={code}
      vote={opened}
      code={code}
      onReceipt={() => setWhere("receipt")}
      onLeave={leave}
      onOpen={setOpened}
      onDone={(r) => {
        keepReceipt(opened, r.tracker);
        setCast(r);
        onSay(`您的票已收到：${choiceLabels[r.choice]}。`);
        setWhere("receipt");
      }}
    />
  );
}

// The browser keeps the code with this page of its history: who reads the notice and goes back finds the vote open, and nobody types
// 16 characters twice. A page opened anew knows nothing of it, and leaving removes it.
function keep(code: string): void {
  window.history.replaceState({ ...window.history.state, code }, "");
}

/** The code from the letter's link, or the one with which this page was open before. */
function given(): string {
  const kept: unknown = window.history.state?.code;
  return decode(window.location.hash.slice(1)) || (typeof kept === "string" ? kept : "");
}

/** What stands behind # in the address; a damaged link is read as it stands. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
