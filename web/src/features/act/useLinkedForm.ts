import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { api, data, dataAs } from "../../api/client";
import { keys } from "../../api/keys";
import type { FormData, Procedure } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { currentFindings } from "../../lib/findings";
import { fieldsToMark, withDefaults, writtenAt } from "../../lib/form";
import { formDraftKey, formDraftText, readFormDraft, useFormDraft } from "../../lib/formDraft";
import { typingOf, typingOfMixedDraft } from "../../lib/typing";
import { readUnownedDraft } from "../../lib/unsentDrafts";
import { checkReadable } from "../../lib/unread";
import { useDebounced } from "../../lib/useDebounced";
import { useProposals, useTyping } from "../../lib/useTyping";

/**
 * Holds the state of the form with which a task opens a child case. Values from the parent case are not sent, because
 * the server adds them. Input is kept in this browser tab until it is sent.
 */
export function useLinkedForm(task: string | undefined, kind: string | undefined) {
  const enabled = Boolean(task && kind);
  const ask = (form: FormData, mark?: string[]) =>
    data(api.POST("/api/v1/tasks/{id}/check", { params: { path: { id: task ?? "" } }, body: { form, mark } }));
  const described = useQuery({
    queryKey: keys.procedure(kind ?? ""),
    queryFn: () => dataAs<Procedure>(api.GET("/api/v1/procedures/{kind}", { params: { path: { kind: kind ?? "" } } })),
    staleTime: 60_000,
    enabled,
  });
  const start = useQuery({ queryKey: ["linked-form", task], queryFn: () => ask({}), gcTime: 0, enabled });
  const given = start.data?.given;
  const procedure = useMemo(
    (): Procedure | undefined =>
      described.data && start.isSuccess
        ? { ...described.data, ui: { ...described.data.ui, settled: (given ?? []).map((g) => g.field) } }
        : undefined,
    [described.data, start.isSuccess, given],
  );

  const key = formDraftKey(useMe().user.id, task, "opens", kind);
  const unownedKey = `linked:${task}`;
  const isRestored = useMemo(() => readFormDraft(key) !== undefined, [key]);
  const today = useToday();
  const defaults = useMemo(() => procedure && withDefaults(procedure.schema, {}), [procedure]);
  const fixed = useMemo(() => Object.fromEntries((given ?? []).map((g) => [g.field, g.value])), [given]);
  const state = useTyping({
    subject: key,
    today,
    given: fixed,
    defaults,
    start: () => {
      const unowned = readUnownedDraft(unownedKey);
      return readFormDraft(key) ?? (unowned ? typingOfMixedDraft(unowned) : typingOf({}));
    },
  });
  useFormDraft(enabled ? key : undefined, formDraftText(state.typing), unownedKey);

  const { setForm } = state;
  const form = useMemo(() => ({ ...state.form, ...fixed }), [state.form, fixed]);

  const text = procedure ? JSON.stringify(writtenAt(form, procedure.ui)) : "";
  const settled = useDebounced(text, 600);
  const check = useQuery({
    queryKey: ["linked-form", task, kind, settled, today],
    enabled: enabled && settled !== "",
    queryFn: async () => {
      const of: FormData = JSON.parse(settled);
      const mark = procedure && fieldsToMark(procedure.schema, procedure.ui, form);
      return { ...(await checkReadable(of, procedure?.schema ?? {}, (readable) => ask(readable, mark))), of };
    },
    placeholderData: (old) => old,
    gcTime: 0,
  });
  const isBehind = useProposals(state, check);
  const sent: FormData | undefined = text ? JSON.parse(text) : undefined;
  return {
    procedure,
    error: described.error ?? start.error,
    given: (given ?? []).filter((g) => g.text),
    form,
    setForm,
    findings: sent ? currentFindings(check.data?.findings ?? [], check.data?.of, sent) : [],
    marks: check.data?.marks,
    /** Whether the findings are about what is typed now. Until they are, the server judges what is sent. */
    judged: text === settled && !check.isPlaceholderData,
    /** Whether the proposed values may still change, because their check is under way. */
    isChecking: text !== settled || check.isFetching || isBehind,
    /** Whether a restored draft still lacks its proposed values, which the first check brings. */
    isRestoring: isRestored && enabled && check.isPending,
    sent,
    forget: () => sessionStorage.removeItem(key),
  };
}
