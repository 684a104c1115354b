import type { ActionOffer } from "../../api/types";
import type { ActInput } from "../../components/useAct";

/** Something that an action still needs: the id of its field, and what to do in a sentence. */
export interface Missing {
  field: string;
  text: string;
}

/** What is still missing before an action can be sent, in the order of the fields. */
export function missingIn({ needs }: Pick<ActionOffer, "needs">, input: ActInput, files: number): Missing[] {
  const missing: Missing[] = [];
  const miss = (field: string, text: string) => missing.push({ field, text });
  if (needs.target && !(input.target?.unit && (input.target.role || input.target.user))) {
    miss("target", "请选择接收人");
  }
  if (needs.clerical && input.name_clerk === false) {
    miss("target", "请指定接收人为经办人，或改选其他接收人");
  }
  if (needs.return_to?.length && !input.return_to) {
    miss("return-to", "请选择退回的环节");
  }
  if (needs.return_to?.length && !input.mode) {
    miss("return-mode", "请选择退回后的流转方式");
  }
  if (needs.join && !input.join) {
    miss("join", "请选择要并入的办件");
  }
  if (needs.ground?.length && !input.ground) {
    miss("ground", "请选择事由");
  }
  if (needs.notice?.length && !input.notice) {
    miss("notice", "请选择要补公示的公告");
  }
  const least = needs.least ?? 1;
  if (needs.days && !(input.days && input.days >= least && input.days <= needs.days)) {
    miss("days", `请填写${needs.notice ? "公示" : "延长"}的天数（${least} 至 ${needs.days}）`);
  }
  if (needs.removable?.length && !input.removed) {
    miss("removed", "请选择减签人员");
  }
  if (needs.opinion && !input.opinion?.trim()) {
    miss("opinion", "请填写意见或理由");
  }
  if (needs.attachment && files === 0) {
    miss("act-files", `请上传${needs.attachment_title ?? "附件"}`);
  }
  return missing;
}

/** Shows a field and puts the cursor into it: the field itself, or the first thing in its group that takes one. */
export function focusField(field: string) {
  const found = document.getElementById(field) ?? document.getElementById(`${field}-label`);
  const group = found?.closest("tbody[id], .field, .form-field, fieldset");
  group?.scrollIntoView({ block: "center" });
  group?.querySelector<HTMLElement>("input:enabled:not([hidden]), textarea, button")?.focus({ preventScroll: true });
}
