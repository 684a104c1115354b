import { Alert, Radio, Select } from "antd";
import { useId } from "react";
import type { Question } from "../api/types";

/** Answers by the id of a question, or of a column, row or cell of the preview. */
export type Answers = Record<string, string>;

interface Props {
  questions: Question[];
  answers: Answers;
  onAnswer: (id: string, value: string) => void;
}

/** Up to this many choices, or assumptions, all are shown. */
const shown = 7;

/** Asks the questions about an uploaded spreadsheet that must be answered before it can be imported. */
export function Questions({ questions, answers, onAnswer }: Props) {
  if (questions.length === 0) {
    return null;
  }
  const open = questions.filter((q) => !q.answer).length;
  return (
    <section className="questions stack" aria-label="待确认问题">
      {open > 0 && <Alert type="info" showIcon title={`有 ${open} 处待您确认，全部确认后方可导入。`} />}
      {questions.map((q) => (
        <Ask key={q.id} question={q} folded={q.choices.length > shown} answers={answers} onAnswer={onAnswer} />
      ))}
    </section>
  );
}

/** Lists what was assumed where the file says nothing, for the user to change. */
export function Assumptions({ questions, answers, onAnswer }: Props) {
  if (questions.length === 0) {
    return null;
  }
  return (
    <details className="assumptions" open={questions.length <= shown}>
      <summary>默认处理方式（{questions.length}）</summary>
      {questions.map((q) => (
        <Ask key={q.id} question={q} folded answers={answers} onAnswer={onAnswer} />
      ))}
    </details>
  );
}

function Ask({
  question,
  folded,
  answers,
  onAnswer,
}: { question: Question; folded: boolean } & Omit<Props, "questions">) {
  const id = useId();
  const value = question.choices.find((c) => c.value === answers[question.id])?.value ?? question.answer;
  return (
    <div className="question">
      <p id={id}>
        {question.row && !question.text.includes(`第 ${question.row} 行`) ? `第 ${question.row} 行：` : ""}
        {question.text}
      </p>
      {folded ? (
        <Select
          aria-labelledby={id}
          className="question-select"
          placeholder="请选择"
          value={value}
          options={question.choices}
          onChange={(chosen) => onAnswer(question.id, chosen)}
        />
      ) : (
        <Radio.Group
          aria-labelledby={id}
          value={value}
          options={question.choices}
          onChange={(e) => onAnswer(question.id, String(e.target.value))}
        />
      )}
    </div>
  );
}
