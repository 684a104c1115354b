import { Alert, Button, Input } from "antd";
import type { KeyboardEvent } from "react";
import type { ActionOffer } from "../../api/types";
import { useToday } from "../../app/now";
import type { Happened } from "../../components/useAct";
import { shortDay } from "../../lib/dates";
import { type Deadlines, dayField, earlierDayToSend, firstDay, gainsByDay, isNearLimit, notesOnDay } from "./happened";

interface Props {
  offer: ActionOffer;
  task?: Deadlines;
  /** Undefined while the control is folded. */
  value?: Happened;
  onChange: (value: Happened) => void;
}

/** The day on which a step was really taken, where that may be before today. It is folded unless the answer asks for it. */
export function EarlierDay({ offer, task, value, onChange }: Props) {
  const today = useToday();
  const { earlier_only: isNeeded, late_reason: proposed = "" } = offer.needs;
  const isAsked = isNeeded || offer.needs.asks_day;
  const earliest = firstDay(offer.needs);
  const { day = "", reason = proposed } = value ?? {};
  if (!earliest) {
    return null;
  }
  if (!value && !isAsked) {
    return (
      <p>
        <Button type="link" size="small" onClick={() => onChange({ day, reason })}>
          补填实际办理日期
        </Button>
      </p>
    );
  }
  return (
    <>
      {isNeeded && !day && <Alert type="warning" showIcon title={offer.why_not} />}
      <div className="field">
        <label className="field-label" htmlFor="happened-day">
          实际办理日期{isAsked ? <span className="must">必填</span> : <span className="muted">默认为今日</span>}
        </label>
        {/* The browser's own control, because the phone's task page has no other. */}
        <Input
          id="happened-day"
          type="date"
          min={earliest}
          max={today}
          value={day}
          onChange={(e) => onChange({ day: e.target.value, reason })}
          onKeyDown={keepFormOpenOnEnter}
        />
        {isNearLimit(earliest, today) && <p className="muted">最早 {shortDay(earliest)}。</p>}
      </div>
      <AboutDay offer={offer} task={task} value={earlierDayToSend(offer.needs, value, today)} onChange={onChange} />
    </>
  );
}

/** People press Enter to finish a date. That must not send the answer. */
function keepFormOpenOnEnter(event: KeyboardEvent): void {
  if (event.key === "Enter") {
    event.preventDefault();
  }
}

/** Takes the place of EarlierDay where the form has the day of the step. `value` is that day, if it is an earlier one. */
export function DayFromForm(props: Props) {
  return (
    <>
      <p className="muted">实际办理日期以表中填写的日期为准。后续期限从该日起算。</p>
      <AboutDay {...props} />
    </>
  );
}

/** What follows from the earlier day `value`, and the reason for it. A form's day has one only if it gains by it. */
function AboutDay({ offer, task, value, onChange }: Props) {
  const today = useToday();
  if (!value) {
    return null;
  }

  const notes = notesOnDay(offer.needs, task, value.day, today);
  const isRequired = Boolean(offer.needs.earlier_only);
  const gains = gainsByDay(offer.needs, task, value.day, today);
  const offersReason = gains || !dayField(offer.needs);
  // Only the server knows whether the check of the form would refuse the answer today.
  const advice = gains ? "须经上级确认的必填，其他可不填" : "选填";
  return (
    <>
      {notes.length > 0 && <Alert type="warning" showIcon title={notes.join("")} />}
      {offersReason && <LateReason {...value} isRequired={isRequired} advice={advice} onChange={onChange} />}
    </>
  );
}

interface ReasonProps extends Happened {
  isRequired: boolean;
  /** What the label says of a reason that is not known to be required. */
  advice: string;
  onChange: (value: Happened) => void;
}

function LateReason({ day, reason, isRequired, advice, onChange }: ReasonProps) {
  return (
    <div className="field">
      <label className="field-label" htmlFor="happened-reason">
        未及时登记的原因{isRequired ? <span className="must">必填</span> : <span className="muted">{advice}</span>}
      </label>
      <Input
        id="happened-reason"
        maxLength={200}
        value={reason}
        onChange={(e) => onChange({ day, reason: e.target.value })}
      />
    </div>
  );
}
