import { Input } from "antd";
import type { ActionOffer, TaskRow } from "../../api/types";
import { useToday } from "../../app/now";
import { Uploads } from "../../components/Uploads";
import { isBackfill } from "../act/happened";
import type { CommonInput } from "./commonInput";

interface Props {
  answer: ActionOffer;
  rows: TaskRow[];
  value: CommonInput;
  onChange: (part: Partial<CommonInput>) => void;
  /** See `Uploads`. */
  onBusy: (busy: boolean) => void;
}

/** The day and the voucher that all the payments of a batch share. */
export function PaymentFields({ answer, rows, value, onChange, onBusy }: Props) {
  const today = useToday();
  const backfilled = value.day ? rows.filter((row) => isBackfill(row.task, value.day, today)).length : 0;
  return (
    <>
      <div className="field">
        <label className="field-label" htmlFor="paid-day">
          付款日期<span className="must">必填</span>
        </label>
        <Input
          id="paid-day"
          type="date"
          max={today}
          value={value.day}
          onChange={(e) => onChange({ day: e.target.value })}
        />
        {backfilled > 0 && <p className="muted">其中 {backfilled} 件登记时已过期限，记为事后补录并抄送上级。</p>}
      </div>
      <div className="field">
        <p className="field-label" id="paid-files">
          付款凭证
          {answer.needs.attachment ? <span className="must">必须上传</span> : <span className="muted">选填</span>}
        </p>
        <Uploads
          value={value.files}
          onChange={(files) => onChange({ files })}
          onBusy={onBusy}
          labelledBy="paid-files"
        />
        <p className="muted">凭证将附入每个办件，可查看其中任一办件的人员均可见。请勿包含个人的证件号码和账号。</p>
      </div>
    </>
  );
}
