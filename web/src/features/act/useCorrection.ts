import { useQuery } from "@tanstack/react-query";
import { useEffect, useMemo, useState } from "react";
import { api, data } from "../../api/client";
import type { CaseDetail, FormData } from "../../api/types";
import { formToSend, withDefaults } from "../../lib/form";
import { standing, useProposals } from "../../lib/proposals";
import { useSettled } from "../../lib/settled";

/**
 * The application of a case while its applicant corrects it. It is kept in this tab until it is sent, and judged as it is typed, as
 * a new one is.
 */
export function useCorrection(detail: CaseDetail, task: string | undefined) {
  const { schema, ui } = detail.filing;
  const stage = useMemo(() => stageOf(detail, task), [detail, task]);
  const asks = Boolean(stage?.asks?.length);
  const filed = useMemo(() => unasked(detail.filing.form, stage), [detail, stage]);
  const key = `correction:${task}:${detail.filing.form_hash}`;
  const [form, setForm] = useState<FormData>(() => {
    const kept = task && sessionStorage.getItem(key);
    return withDefaults(schema, kept ? JSON.parse(kept) : filed);
  });
  const text = JSON.stringify(formToSend(form, ui));
  const changed = useMemo(
    () => text !== JSON.stringify(formToSend(withDefaults(schema, filed), ui)),
    [text, schema, ui, filed],
  );
  useEffect(() => {
    if (task && changed) {
      sessionStorage.setItem(key, text);
    }
  }, [task, key, text, changed]);

  const settled = useSettled(text, 600);
  const check = useQuery({
    queryKey: ["correction", task, settled],
    enabled: Boolean(task) && (changed || asks),
    queryFn: async () => {
      const of: FormData = JSON.parse(settled);
      const params = { path: { id: task ?? "" } };
      return { ...(await data(api.POST("/api/v1/tasks/{id}/check", { params, body: { form: of } }))), of };
    },
    placeholderData: (old) => old,
    staleTime: 30_000,
    gcTime: 60_000,
  });
  useProposals(check.data?.proposed, form, setForm);
  return {
    form,
    setForm,
    findings: changed || asks ? standing(check.data?.findings ?? [], check.data?.of, JSON.parse(text)) : [],
    /** Whether the findings are about what is typed now. Until they are, the server judges what is sent. */
    judged: text === settled && !check.isPlaceholderData,
    /** What is sent: nothing when nothing was changed, unless the stage asks for something, which may be nobody. */
    sent: changed || asks ? (JSON.parse(text) as FormData) : undefined,
    forget: () => sessionStorage.removeItem(key),
  };
}

type Stage = CaseDetail["procedure"]["stages"][number];

function stageOf(detail: CaseDetail, task: string | undefined): Stage | undefined {
  const name = detail.tasks.find((t) => t.id === task)?.stage;
  return detail.procedure.stages.find((s) => s.name === name);
}

/** The application without what the stage asks for anew: a second meeting has a result of its own. */
function unasked(form: FormData, stage: Stage | undefined): FormData {
  return Object.fromEntries(Object.entries(form).filter(([field]) => !(stage?.anew && stage.asks?.includes(field))));
}
