import { Link } from "react-router";
import type { ActionOffer } from "../../api/types";

interface Props {
  offers: ActionOffer[];
  chosen?: ActionOffer;
  /** What follows the main answer, if the values of its form decide that. With "" no step is named. */
  nextByForm?: string;
  onChoose: (offer: ActionOffer) => void;
}

/** Lets the user choose an answer to a task. The chosen one says what happens next, and a disabled one says why. */
export function AnswerChoice({ offers, chosen, nextByForm, onChoose }: Props) {
  const next = chosen?.main && nextByForm !== undefined ? nextByForm : chosen?.next;
  return (
    <fieldset className={offers.length === 1 && chosen ? "answers answers-one" : "answers"} id="answers">
      <legend className="field-label">办理结果</legend>
      {offers.map((offer, i) => {
        const id = `answer-${i}`;
        return (
          <label
            key={offer.answer}
            className={`answer${offer.danger ? " answer-danger" : ""}`}
            data-chosen={chosen === offer}
            data-allowed={offer.allowed}
          >
            <input
              type="radio"
              name="answer"
              checked={chosen === offer}
              disabled={!offer.allowed}
              onChange={() => onChoose(offer)}
              aria-describedby={id}
            />
            <span>
              <span className="answer-label">{offer.label}</span>
              <span className="answer-next" id={id} aria-live="polite">
                {offer.allowed ? chosen === offer && next : `不可用：${offer.why_not}`}
              </span>
              {offer.first && <Link to={offer.first.link}>{offer.first.label}</Link>}
            </span>
          </label>
        );
      })}
    </fieldset>
  );
}
