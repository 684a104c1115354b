import { CheckCircleOutlined, ClockCircleOutlined, PauseCircleOutlined, WarningOutlined } from "@ant-design/icons";
import type { ReactNode } from "react";
import type { Sentence as SentenceData } from "../api/types";

type Tone = "normal" | "yellow" | "red" | "paused" | "done";

const icons: Record<Tone, ReactNode> = {
  normal: <ClockCircleOutlined aria-hidden />,
  yellow: <WarningOutlined aria-hidden />,
  red: <WarningOutlined aria-hidden />,
  paused: <PauseCircleOutlined aria-hidden />,
  done: <CheckCircleOutlined aria-hidden />,
};

function toneOf(tone: string): Tone {
  return tone in icons ? (tone as Tone) : "normal";
}

/** Shows the status sentence of a case or task. The server writes it, so the wording is the same everywhere. */
export function Sentence({ of, large }: { of: SentenceData; large?: boolean }) {
  const tone = toneOf(of.tone);
  const parts = of.parts?.length ? of.parts : [{ text: of.text }];
  return (
    <p className={`sentence tone-${tone}${large ? " sentence-large" : ""}`}>
      {icons[tone]}{" "}
      <span>
        {parts.map((part, i) =>
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one sentence never change places
          part.strong ? <strong key={i}>{part.text}</strong> : <span key={i}>{part.text}</span>,
        )}
      </span>
    </p>
  );
}
