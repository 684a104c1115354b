import { useEditor } from "./context";
import { CheckField, FormRow, More } from "./controls";
import { IssuePreview, IssueTexts } from "./IssueForm";
import { newLetter } from "./issue";
import type { Placed } from "./order";
import type { Editing, Line } from "./types";

type Letter = NonNullable<Line["end"]>["letter"];

/**
 * Edits whether the applicant gets a letter when the case ends at this step. The server supplies defaults for the
 * letter's missing parts, and returns them with its check of the draft.
 */
export function LetterInput({ value: letter, onChange, at }: Editing<Letter> & { at: Placed }) {
  const { d, proof } = useEditor();
  const filled = proof?.words.find((w) => w.line === at.name)?.letter;
  const issue = letter && filled && { ...filled, ...letter };
  const signs = `由作出决定的单位落款。${d.public ? "居民可凭查询码查看、打印。救济途径请在填写编号前缀的页面中设置。" : ""}`;
  return (
    <>
      <FormRow lead="文书" hint={letter && signs}>
        <CheckField
          label="书面告知申请人"
          value={Boolean(letter)}
          onChange={(is) => onChange(is ? newLetter(d) : undefined)}
        />
      </FormRow>
      {issue && (
        <>
          <IssuePreview at={at} issue={issue} />
          <More title="修改文书内容" used={false}>
            <IssueTexts at={at} issue={issue} onChange={(some) => onChange({ ...letter, ...some })} />
          </More>
        </>
      )}
    </>
  );
}
