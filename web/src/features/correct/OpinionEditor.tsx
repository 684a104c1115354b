import { Button, Checkbox, Input } from "antd";
import { PublicMark } from "../../components/PublicMark";
import { shortDay } from "../../lib/dates";
import type { CorrectableOpinion, RightOpinion } from "./api";

interface Props {
  opinion: CorrectableOpinion;
  /** With what has been corrected so far. */
  right: RightOpinion;
  onChange: (right: RightOpinion) => void;
  onRemove: () => void;
}

/** Corrects the comment (opinion) that was given with a task's answer, along with its files and the day of the step. */
export function OpinionEditor({ opinion, right, onChange, onRemove }: Props) {
  return (
    <section className="correct-field" aria-label={`更正${opinion.title}`}>
      <div className="row correct-head">
        <h4>{opinion.title}</h4>
        <Button type="link" size="small" aria-label={`取消更正${opinion.title}`} onClick={onRemove}>
          取消此项
        </Button>
      </div>
      {(opinion.text || opinion.pays) && (
        <>
          <div>
            <p className="muted">原内容</p>
            <div className="pre correct-old">{opinion.text || "（未填写）"}</div>
          </div>
          <div>
            <p className="muted">改为（仅修改文字，办理结果不变）</p>
            <Input.TextArea
              autoFocus
              aria-label={opinion.title}
              autoSize={{ minRows: 2, maxRows: 12 }}
              maxLength={20000}
              value={right.text}
              onChange={(e) => onChange({ ...right, text: e.target.value })}
            />
            {opinion.public && <PublicMark />}
          </div>
        </>
      )}
      {opinion.day && (
        <div>
          <p className="muted">实际办理日期（原为 {shortDay(opinion.day.is)}）</p>
          <Input
            type="date"
            aria-label={`${opinion.step}的实际办理日期`}
            min={opinion.day.earliest}
            max={opinion.day.latest}
            value={right.day ?? opinion.day.is}
            onChange={(e) => onChange({ ...right, day: e.target.value })}
          />
        </div>
      )}
      {opinion.files && (
        <div>
          <p className="muted">请勾选误传的文件，并在下方「附件」中上传正确文件</p>
          <Checkbox.Group
            aria-label="误传的文件"
            options={opinion.files.map((f) => ({ value: f.id, label: f.name }))}
            value={right.wrong_files}
            onChange={(ids) => onChange({ ...right, wrong_files: ids })}
          />
        </div>
      )}
    </section>
  );
}
