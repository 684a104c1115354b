import { BellOutlined, EyeInvisibleOutlined, EyeOutlined } from "@ant-design/icons";
import { useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { errorMessage } from "../api/errors";
import type { ActionOffer, Awaited } from "../api/types";
import { moment } from "../lib/dates";
import { ActionButton } from "./ActionButton";
import { Avatar } from "./Person";
import { useAct } from "./useAct";

// The parts with which every page shows a wait: who has a task, how he was reminded, and the button that urges him.

/** Who has a task, in one line. `fallback` stands for a wait that has no person, such as one for a date. */
export function AwaitedPerson({ of, fallback, unit }: { of?: Awaited; fallback?: string; unit?: boolean }) {
  if (!of) {
    return fallback;
  }
  const names = of.people.map((p) => p.name).join("、");
  return (
    <span className="person" title={names ? `${names}（${of.post}）` : of.post}>
      <Avatar name={of.nobody ? undefined : of.who} />
      <span className={of.nobody ? "person-name person-nobody" : "person-name"}>{of.who}</span>
      {unit && <span className="person-unit">{of.post}</span>}
    </span>
  );
}

/** Whether a holder has opened the task. */
export function ReadTag({ of }: { of?: Awaited }) {
  if (!of?.people.length) {
    return null;
  }
  return (
    <span className="tag tag-grey">
      {of.read ? <EyeOutlined aria-hidden /> : <EyeInvisibleOutlined aria-hidden />} {of.read ? "已读" : "未读"}
    </span>
  );
}

/** The reminders of a task in one line. The short one fits a table, and says if the task was read, unless told not to. */
export function Reminders({ of, short, read = true }: { of?: Awaited; short?: boolean; read?: boolean }) {
  if (!of?.people.length) {
    return null;
  }
  const { count, reach, channels, next } = of.reminders;
  const none = reach === "none" ? "尚未提醒" : "已通知";
  const line = (...parts: (string | undefined)[]) => parts.filter(Boolean).join(" · ");
  const whole = line(count > 0 ? `已提醒 ${count} 次` : none, channels, next && `下次提醒 ${moment(next)}`);
  return (
    <span className={reach === "failed" ? "reminders-failed" : undefined} title={short ? whole : undefined}>
      {short ? line(count > 0 ? `${count} 次` : none, channels, read ? (of.read ? "已读" : "未读") : "") : whole}
    </span>
  );
}

interface UrgeProps {
  of?: Awaited;
  /** It is the page's filled button. */
  primary?: boolean;
  /** Tasks of the same case, one of each stage, to urge everybody in those stages. */
  all?: string[];
}

/** Urges the holder of a task (催办). It is greyed while that has to wait, and absent if the user has no cause or right. */
export function UrgeButton({ of, ...rest }: UrgeProps) {
  return of && (of.may_urge || of.why_not) ? <Urge of={of} {...rest} /> : null;
}

function Urge({ of, primary, all }: UrgeProps & { of: Awaited }) {
  const { message } = App.useApp();
  const client = useQueryClient();
  const act = useAct(of.task.slice(0, of.task.lastIndexOf(".")));
  const send = async () => {
    try {
      for (const task of all ?? [of.task]) {
        await act.mutateAsync({ offer: { action: "urge", task } as ActionOffer, input: all ? { all: true } : {} });
      }
      message.success(all ? "已全部催办" : `已催办${of.who}`);
      void client.invalidateQueries(); // any list may show the task
    } catch (error) {
      message.warning(errorMessage(error), 6);
    }
  };
  const label = all ? "全部催办" : "催办";
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: it only keeps the click from a row
    <span onClick={(event) => event.stopPropagation()}>
      <ActionButton
        offer={{ label, allowed: of.may_urge, why_not: of.why_not, danger: false }}
        aria-label={all ? label : `催办${of.who}`}
        type={primary && of.may_urge ? "primary" : "default"}
        size={primary ? "middle" : "small"}
        icon={primary && <BellOutlined aria-hidden />}
        loading={act.isPending}
        onClick={send}
      />
    </span>
  );
}
