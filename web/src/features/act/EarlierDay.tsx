import { Alert, Button, Input } from "antd";
import type { ActionOffer } from "../../api/types";
import { useToday } from "../../app/now";
import type { Happened } from "../../components/useAct";
import { shortDay } from "../../lib/dates";
import { asInForm } from "./happened";

interface Props {
  offer: ActionOffer;
  /** Undefined while the control is folded. */
  value?: Happened;
  onChange: (value: Happened) => void;
}

/** The day on which a step was really taken, where that may be before today. It is folded unless the answer needs it. */
export function EarlierDay({ offer, value, onChange }: Props) {
  const today = useToday();
  const { earliest_day: earliest, earlier_only: isNeeded } = offer.needs;
  const { day = "", reason = "" } = value ?? {};
  if (!earliest) {
    return null;
  }
  if (!value && !isNeeded) {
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
      {isNeeded && <Alert type="warning" showIcon title={offer.why_not} />}
      <div className="field">
        <label className="field-label" htmlFor="happened-day">
          实际办理日期{isNeeded ? <span className="must">必填</span> : <span className="muted">默认为今日</span>}
        </label>
        {/* The browser's own control, because the phone's task page has no other. */}
        <Input
          id="happened-day"
          type="date"
          min={earliest}
          max={today}
          value={day}
          onChange={(e) => onChange({ day: e.target.value, reason })}
        />
        <p className="muted">最早 {shortDay(earliest)}。如登记时已超过期限，该日期须经上级确认。</p>
      </div>
      {day && day < today && <LateReason day={day} reason={reason} onChange={onChange} />}
    </>
  );
}

interface ReasonProps extends Happened {
  onChange: (value: Happened) => void;
}

/** Takes the place of EarlierDay where the form has the day of the step. `value` is a day to be confirmed. */
export function DayFromForm({ value, onChange }: Omit<Props, "offer">) {
  const title = `实际办理日期${asInForm}。`;
  if (!value) {
    return <p className="muted">{title}后续期限从该日起算。</p>;
  }
  return (
    <>
      <Alert type="warning" showIcon title={`${title}登记时已过期限，该日期须经上级确认；确认后不计为超期。`} />
      <LateReason {...value} onChange={onChange} />
    </>
  );
}

function LateReason({ day, reason, onChange }: ReasonProps) {
  return (
    <div className="field">
      <label className="field-label" htmlFor="happened-reason">
        未及时登记的原因<span className="must">必填</span>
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
