import { Button, Input } from "antd";
import type { ActionOffer } from "../../api/types";
import { PublicMark } from "../../components/PublicMark";
import { opinionLabels, phrasesFor } from "./actions";

interface Props {
  offer: ActionOffer;
  /** The procedure, if the opinion is for a single case. */
  kind?: string;
  value: string;
  onChange: (text: string) => void;
  /** Called with a phrase that is added to the text. */
  onPhrase?: (phrase: string) => void;
  /** It is absent while it depends on an answer that is not chosen yet. */
  required?: boolean;
}

function placeholderFor(needs: ActionOffer["needs"]): string {
  if (needs.told) {
    return "请向居民说明办理情况和结果";
  }
  if (needs.opinion_title) {
    return `写明${needs.opinion_title}，请勿涉及个人情况`;
  }
  if (needs.private) {
    return "请写明意见和理由。仅本办件的发起、审查岗位及督查、审计可查看";
  }
  return "请写明意见和理由。有权查看本办件的人员均可见，请勿涉及病情、收入等个人情况";
}

export function OpinionBox({ offer, kind, value, onChange, onPhrase, required }: Props) {
  const { told } = offer.needs;
  const endsWork = offer.action === "withdraw" && Boolean(offer.needs.ground?.length);
  const common = told ? [] : phrasesFor(offer.answer, kind);
  const add = (phrase: string) => {
    onChange(value ? `${value.trimEnd()}\n${phrase}` : phrase);
    onPhrase?.(phrase);
  };
  return (
    <div className="field">
      <label className="field-label" htmlFor="opinion">
        {endsWork ? "情况说明" : (offer.needs.opinion_title ?? opinionLabels[offer.action] ?? "说明")}
        {required && <span className="must">必填</span>}
        {required === false && <span className="muted">选填</span>}
        {told && <span className="muted">此内容对居民可见</span>}
        {offer.needs.private && <span className="muted">意见和附件保密</span>}
      </label>
      <Input.TextArea
        id="opinion"
        value={value}
        onChange={(e) => onChange(e.target.value)}
        autoSize={{ minRows: 4, maxRows: 12 }}
        maxLength={4000}
        showCount={value.length > 3000}
        required={required}
        placeholder={placeholderFor(offer.needs)}
      />
      {offer.needs.public_opinion && <PublicMark />}
      {common.length > 0 && (
        <fieldset className="phrases" aria-label="常用语">
          <span className="muted">常用语</span>
          {common.map((p) => (
            <Button key={p} size="small" onClick={() => add(p)}>
              {p}
            </Button>
          ))}
        </fieldset>
      )}
    </div>
  );
}
