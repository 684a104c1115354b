import { Button, Input } from "antd";
import type { CorrectableOpinion } from "./api";

interface Props {
  opinion: CorrectableOpinion;
  /** With what has been corrected so far. */
  text: string;
  onChange: (text: string) => void;
  onRemove: () => void;
}

/** One opinion of a correction: its present text, and a box for the right one. */
export function OpinionEditor({ opinion, text, onChange, onRemove }: Props) {
  return (
    <section className="correct-field" aria-label={`更正${opinion.title}`}>
      <div className="row correct-head">
        <h4>{opinion.title}</h4>
        <Button type="link" size="small" aria-label={`不改${opinion.title}`} onClick={onRemove}>
          不改这一项
        </Button>
      </div>
      <div>
        <p className="muted">原来</p>
        <div className="pre correct-old">{opinion.text}</div>
      </div>
      <div>
        <p className="muted">改为（只改文字，办理结果不变）</p>
        <Input.TextArea
          autoFocus
          aria-label={opinion.title}
          autoSize={{ minRows: 2, maxRows: 12 }}
          maxLength={20000}
          value={text}
          onChange={(e) => onChange(e.target.value)}
        />
      </div>
    </section>
  );
}
