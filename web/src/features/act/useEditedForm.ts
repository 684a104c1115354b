import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { formOfPreparation } from "../../api/preparations";
import type { CaseDetail, FormData } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { currentFindings } from "../../lib/findings";
import { type FormHints, fieldsToMark, formToEdit, writtenAt } from "../../lib/form";
import { formDraftKey, formDraftText, readFormDraft, useFormDraft } from "../../lib/formDraft";
import { changedFields, holdsDay, typingOf, typingOfMixedDraft } from "../../lib/typing";
import { checkReadable } from "../../lib/unread";
import { readUnownedDraft } from "../../lib/unsentDrafts";
import { useDebounced } from "../../lib/useDebounced";
import { useProposals, useTyping } from "../../lib/useTyping";

/**
 * Holds the state of a case's application form while it is edited within a task. Input is kept in this browser tab
 * until it is sent, and is validated like a new application. If an answer was refused, the server has kept its form.
 * `day` is the earlier day on which the step was taken, if any. `decision` is the chosen answer of a task that decides
 * on the application.
 */
export function useEditedForm(
  detail: CaseDetail,
  opened: Task | undefined,
  active: boolean,
  day?: string,
  decision?: string,
) {
  const { schema } = detail.filing;
  const hints = (opened?.ui as FormHints | undefined) ?? detail.filing.ui;
  const at = opened?.stage ?? "";
  const stage = detail.procedure.stages.find((s) => s.name === opened?.stage);
  const asked = stage?.optional ? undefined : stage?.asks; // an amendment is there to change what was filled in
  const fresh = asked?.length ? asked : opened?.asked?.disputed;
  const ui = useMemo(() => {
    const staged = { ...layoutAt(hints, at), fresh };
    return decision ? layoutOfDecision(staged, Object.keys(schema.properties ?? {}), decision) : staged;
  }, [hints, at, fresh, schema, decision]);
  const task = active ? opened?.id : undefined;
  const asks = Boolean(stage?.asks?.length);
  const own = opened?.values;
  const before = useMemo(() => enteredBefore(detail, opened), [detail, opened]);
  const filed = useMemo(
    () => formToEdit(schema, hints, { ...unasked(detail.filing.form, stage), ...before, ...own }, asked),
    [schema, hints, detail, stage, before, own, asked],
  );

  // An open form stays with the version of an assistant's answer that it began with.
  const [version] = useState(opened?.preparation ? `:${opened.preparation.at}` : "");
  const [earlierAttempt] = useState(opened?.kept?.form as FormData | undefined);
  const key = formDraftKey(useMe().user.id, `${opened?.id}${version}`);
  const unownedKey = `correction:${opened?.id}${version}`;
  const start = () => {
    const changesIn = (whole: FormData) => {
      const changes = Object.entries(changedFields(filed, formToEdit(schema, hints, whole, asked)));
      return Object.fromEntries(changes.filter(([field]) => field in whole || !isFixed(field, ui)));
    };
    const unowned = readUnownedDraft(unownedKey);
    if (unowned) {
      return typingOfMixedDraft(changesIn(unowned), filed);
    }

    const needed = (schema.required ?? []).filter((field) => !isFixed(field, ui));
    const kept =
      completeForm(opened?.kept?.form as FormData | undefined, filed, needed) ?? formOfPreparation(opened?.preparation);
    return typingOf(kept ? changesIn(kept) : {});
  };
  const isRestored = useMemo(() => readFormDraft(key) !== undefined, [key]);
  const today = useToday();
  const state = useTyping({
    subject: key,
    today: day ?? today,
    given: filed,
    start: () => readFormDraft(key) ?? start(),
  });
  useFormDraft(task && key, formDraftText(state.typing, filed), unownedKey);

  // What the stage does not write follows the case: another stage may change it meanwhile.
  const form = useMemo(() => withFixed(state.form, filed, ui), [state.form, filed, ui]);
  const setForm = (next: FormData) => state.setForm((shown) => withFixed(next, shown, ui));
  const text = JSON.stringify(writtenAt(form, hints));
  const changed = useMemo(() => text !== JSON.stringify(writtenAt(filed, hints)), [text, hints, filed]);

  // Only the check tells computed and outdated values.
  const hasDoubts = Boolean(state.typing.doubtful);
  const checked = changed || asks || hasDoubts || Boolean(ui.computed) || isCheckedAsStored(detail, stage);
  const settled = useDebounced(text, 600);
  const mark = fieldsToMark(schema, ui, form);
  const check = useQuery({
    queryKey: keys.editedForm(task, settled, day, today, mark),
    enabled: Boolean(task), // an unchanged form is checked for its marks
    queryFn: async () => {
      const of: FormData = JSON.parse(settled);
      const params = { path: { id: task ?? "" } };
      const ask = (readable: FormData) =>
        data(
          api.POST("/api/v1/tasks/{id}/check", {
            params,
            body: { form: readable, mark, happened: day ? { day } : undefined },
          }),
        );
      return { ...(await checkReadable(of, schema, ask)), of };
    },
    placeholderData: (old) => old,
    staleTime: 30_000,
    refetchOnWindowFocus: "always", // a roll is imported in another tab
    gcTime: 60_000,
  });
  const isBehind = useProposals(state, { ...check, data: checked ? check.data : undefined });

  const nextOnceValid = check.data?.ok ? check.data.next : "";
  const differences = changedFields(filed, form);
  const isReplaced = (field: string) => field in differences && !(field in state.typing.typed);
  return {
    ui,
    form,
    setForm,
    /** The form without the proposed values. */
    entered: { ...filed, ...state.typing.typed },
    /** Whether the fields start from an earlier round. */
    prefilled: Object.keys(before).length > 0,
    findings: checked ? currentFindings(check.data?.findings ?? [], check.data?.of, JSON.parse(text)) : [],
    /** Why the check has failed. There are no findings and no proposed values then. */
    failure: check.error,
    marks: check.data?.marks,
    offered: check.data?.offered,
    /** The fields whose stored values time has overtaken. */
    outdated: (state.typing.outdated ?? []).filter(isReplaced),
    /** The fields that still show days of an earlier attempt. The server does not say whether those were only proposed. */
    keptDays: findKeptDays(differences, earlierAttempt),
    /** What follows the main answer, if these values decide that. It is "" while they cannot be sent. */
    next: checked && check.data?.next ? nextOnceValid : undefined,
    /** Whether the findings are about what is typed now. Until they are, the server judges what is sent. */
    judged: text === settled && !check.isPlaceholderData,
    /** Whether the proposed values may still change, because their check is under way. */
    isChecking: checked && (text !== settled || check.isFetching || isBehind),
    /** Whether a restored draft still lacks its proposed values, which the first check brings. */
    isRestoring: isRestored && Boolean(task) && check.isPending,
    /** What is sent: nothing when nothing was changed, unless the stage asks for something, which may be nobody, or is opened to change it. */
    sent: changed || asks || stage?.optional ? (JSON.parse(text) as FormData) : undefined,
    forget: () => sessionStorage.removeItem(key),
  };
}

type Stage = CaseDetail["procedure"]["stages"][number];

type Task = CaseDetail["tasks"][number];

const wholeApplication = "*";

/** Whether the server checks the stored form of a task even if nothing is changed. Time may have overtaken it. */
function isCheckedAsStored({ procedure }: CaseDetail, stage: Stage | undefined): boolean {
  const writes = stage?.writes ?? [];
  return !procedure.defined && !stage?.optional && writes.length > 0 && !writes.includes(wholeApplication);
}

/** Returns the layout with the widgets and the folded sections of a stage. */
export function layoutAt(hints: FormHints, stage: string): FormHints {
  const isFolded = (title: string) => hints.collapsed_at?.[title]?.includes(stage);
  return {
    ...hints,
    sections: hints.sections?.map((section) => (isFolded(section.title) ? { ...section, collapsed: true } : section)),
    widgets: { ...hints.widgets, ...hints.stage_widgets?.[stage] },
  };
}

/** A plain consent enters only the fields that its stage asks for. One that sets terms shows the others too, unfolded. */
export function layoutOfDecision({ fresh, ...ui }: FormHints, fields: string[], answer: string): FormHints {
  return answer === "agree" ? { ...ui, settled: fields.filter((field) => !fresh?.includes(field)) } : ui;
}

/** Returns a kept form. One that lacks a needed field holds only some changes, as another program may send them, and is laid over the case's. */
export function completeForm(kept: FormData | undefined, filed: FormData, needed: string[]): FormData | undefined {
  return kept && needed.some((field) => field in filed && !(field in kept)) ? { ...filed, ...kept } : kept;
}

/** Returns `form` with the values of `source` in the fields that the stage does not write. */
function withFixed(form: FormData, source: FormData, ui: FormHints): FormData {
  return Object.fromEntries([
    ...Object.entries(form).filter(([field]) => !isFixed(field, ui)),
    ...Object.entries(source).filter(([field]) => isFixed(field, ui)),
  ]);
}

/** Returns the fields of `shown` that are as in the kept form and hold a day, at any depth. */
function findKeptDays(shown: FormData, kept: FormData | undefined): string[] {
  const corrected = changedFields(kept ?? {}, shown);
  return Object.keys(shown).filter((field) => !(field in corrected) && holdsDay(shown[field]));
}

/** Whether a path leads into a field that the stage does not write. */
function isFixed(path: string, { settled, later }: FormHints): boolean {
  return [...(settled ?? []), ...(later ?? [])].includes(path.split(".")[0] ?? "");
}

/**
 * What a stage of a defined procedure entered when it was last done. The task of a unit or a period has values of its own. A value that an
 * earlier stage has cleared since is taken from the last version that has it.
 */
export function enteredBefore({ procedure, filing }: CaseDetail, task: Task | undefined): FormData {
  const stage = procedure.stages.find((s) => s.name === task?.stage);
  if (!procedure.defined || !stage?.anew || !task || task.round < 2 || task.set || task.subject) {
    return {};
  }
  const asked = (form: FormData) => Object.entries(form).filter(([field]) => stage.asks?.includes(field));
  const forms = [...(filing.versions ?? []).map((v) => v.form), filing.form];
  return Object.fromEntries(
    forms
      .map(asked)
      .filter((values) => values.length > 0)
      .at(-1) ?? [],
  );
}

/** The application without what the stage asks for anew: a second meeting has a result of its own. */
function unasked(form: FormData, stage: Stage | undefined): FormData {
  return Object.fromEntries(Object.entries(form).filter(([field]) => !(stage?.anew && stage.asks?.includes(field))));
}
