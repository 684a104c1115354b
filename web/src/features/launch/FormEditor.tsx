import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button } from "antd";
import { useCallback, useEffect, useMemo, useState } from "react";
import { useNavigate, useSearchParams } from "react-router";
import { api, data } from "../../api/client";
import { awaitCommand } from "../../api/command";
import { ApiError, errorMessage } from "../../api/errors";
import { formOfPreparation, type Preparation, refOf } from "../../api/preparations";
import { useProcedures } from "../../api/procedures";
import type { Draft, FormData, Procedure } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { refresh } from "../../app/live";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { Trail } from "../../components/PageHead";
import { PlainForm } from "../../components/PlainForm";
import { PreparationNote } from "../../components/PreparationNote";
import { Uploads, unfinishedUpload } from "../../components/Uploads";
import { preventSubmitOnEnter } from "../../lib/enter";
import { currentFindings, stillRefused, withMissingFields } from "../../lib/findings";
import { type FieldSchema, type FormHints, formToSend, withDefaults } from "../../lib/form";
import { draftOfFiling, typingOfFiling } from "../../lib/typing";
import { useProposals, useTyping } from "../../lib/useTyping";
import { FormForecast } from "../forecast/FormForecast";
import { useCheck } from "./api";
import { findingsOfBlank } from "./blankForm";
import { CheckPanel, FindingList } from "./CheckPanel";
import { CopyLast } from "./CopyLast";
import { DraftStatus } from "./DraftStatus";
import { withFollowingDays } from "./dateRange";
import { Earlier } from "./Earlier";
import { FilingPost, useFilingPosts } from "./FilingPost";
import { Guide } from "./Guide";
import { FormFields } from "./FormFields";
import { useReferredForm } from "./Referral";
import { baseOf, typingOfUnsaved, unsavedForm } from "./unsavedForm";
import { useUploadingPapers } from "./uploading";
import { useDraft } from "./useDraft";
import { useHandOver } from "./useHandOver";
import { useSubmitWhenChecked } from "./useSubmitWhenChecked";

interface Props {
  procedure: Procedure;
  draft?: Draft;
  /** An assistant's filing that the user submits or, as its author, changes. */
  preparation?: Preparation;
  /** What the matter is about, when the page before already knew. */
  title?: string;
  /** Unit codes of the communities that it is for, when the page before already knew. */
  communities: string[];
}

export function FormEditor({ procedure, draft: opened, preparation, title: about, communities }: Props) {
  const { kind, schema, ui } = procedure;
  const navigate = useNavigate();
  const client = useQueryClient();
  const { message } = App.useApp();
  const [, setSearch] = useSearchParams();
  const [{ role, role_name: signer }] = useFilingPosts(kind);
  const preparing = useProcedures().data?.find((c) => c.kind === kind)?.may_prepare;
  const me = useMe();
  const [memory] = useState(() => unsavedForm(me.user.id, kind));
  const prepared = preparation && `${preparation.id}:${preparation.at}`;
  const [restored] = useState(() => memory.read(prepared ?? baseOf(opened)));
  const referred = useReferredForm();
  const today = useToday();
  const defaults = useMemo(() => withDefaults(schema, {}), [schema]);
  const start = () => {
    if (restored && !referred) {
      return typingOfUnsaved(restored);
    }
    const begun = referred ?? formOfPreparation(preparation) ?? opened?.form;
    return typingOfFiling(begun ?? startOf(schema, ui, role, about, communities));
  };
  const state = useTyping({ subject: kind, today, defaults, start });
  const { form, setForm } = state;
  const { typed, declined } = state.typing;
  const [files, setFiles] = useState(restored?.files ?? (preparation ?? opened)?.attachments ?? []);
  const [attaching, setUploading] = useState(false);
  const uploading = useUploadingPapers() || attaching;
  const [tried, setTried] = useState(false);
  const { header, failed } = useIdempotencyKey();

  const sent = useMemo(() => formToSend(form, ui), [form, ui]);
  const subject = form.title ?? form.matter;
  const title = typeof subject === "string" ? subject.slice(0, 80) : "";
  const drafted = draftOfFiling(state.typing, sent);
  const content = { title: title || procedure.name, form: drafted, files: files.map((f) => f.id) };
  const filing = { form: sent, files: content.files };
  const onCreated = useCallback((id: string) => setSearch({ draft: id }, { replace: true }), [setSearch]);
  // A preparation is not copied into the drafts: filed from there, it would not name its author.
  const [atFirst] = useState(content);
  const draft = useDraft(kind, opened, preparation ? atFirst : content, {
    onCreated,
    onSaved: memory.forget,
    restored: Boolean(restored) && !preparation,
  });
  const base = prepared ?? draft.base;
  const unsaved = preparation
    ? Boolean(restored) || JSON.stringify(content) !== JSON.stringify(atFirst)
    : draft.unsaved;
  useEffect(() => {
    if (unsaved) {
      memory.keep({ base, typed, declined, files });
    } else {
      memory.forget(base);
    }
  }, [memory, unsaved, base, typed, declined, files]);
  const check = useCheck(procedure, sent, draft.id());
  const isBehind = useProposals(state, check);
  // What was wrong with the empty form says nothing about one that has just been filled in.
  const [copied, setCopied] = useState(false);
  if (copied && check.judged) {
    setCopied(false);
  }
  const judgement = copied ? undefined : check.data;
  const isFresh = draft.state.is === "fresh" && !opened && !preparation;
  const reported = judgement?.findings ?? [];
  const found = isFresh && !tried ? findingsOfBlank(reported, judgement?.of ?? {}) : reported;
  const findings = tried ? found : withMissingFields(found, judgement?.marks, judgement?.of ?? {});
  const blocks = findings.filter((f) => f.level === "block");
  // Nobody reviews a case that takes effect at once, so its warnings must be seen before it is sent.
  const lastWarnings = procedure.effective_on_filing ? findings.filter((f) => f.level === "warn") : [];
  const ready = judgement !== undefined && blocks.length === 0 && !uploading;
  const stops = blocks.filter((f) => f.stops);
  const listed = stops.length > 0 ? stops : tried ? blocks : [];

  const file = useMutation({
    mutationFn: async (filed: FormData) => {
      await draft.save();
      const result = await data(
        api.POST("/api/v1/cases", {
          params: { header: header(filing) },
          body: {
            kind,
            form: filed,
            files: content.files,
            draft: draft.id(),
            preparation: preparation && refOf(preparation),
          },
        }),
      );
      return awaitCommand(result, () => message.loading("已收到，正在登记，请稍候…"));
    },
    onSuccess: (result) => {
      memory.forget(base); // a draft that could not be saved does not stop the filing
      refresh(client, [result.number]);
      message.success(`已提交，编号 ${result.number}`);
      navigate(`/cases/${encodeURIComponent(result.number)}`, { replace: true });
    },
    onError: failed,
  });
  const handOver = useHandOver(kind, content.files, draft, preparation);
  const submit = preparing ? handOver : file;
  const judged = check.judged && !isBehind;
  const press = useSubmitWhenChecked({
    content: filing,
    judged,
    failed: check.isError,
    ready: ready && judged,
    send: () => submit.mutate(sent),
  });
  const held = submit.error instanceof ApiError ? submit.error.fields : [];
  const refused = stillRefused(held, submit.variables, sent);

  return (
    <div className="form-page">
      <header className="page-head">
        <div className="grow">
          <p className="muted">
            <Trail links={{ "/launch": "发起事项" }} here={procedure.name} />
          </p>
          <h1>{title || schema.title || procedure.name}</h1>
          <FilingPost kind={kind} />
          <Guide kind={kind} />
        </div>
        {isFresh && (
          <CopyLast
            procedure={procedure}
            onCopy={(earlier) => {
              setCopied(true);
              setForm((now) => withDefaults(schema, { ...now, ...earlier }));
            }}
          />
        )}
        {!preparation && (
          <DraftStatus
            state={draft.state}
            onRetry={() => void draft.save()}
            onResolve={(mine) => {
              const newer = draft.resolve(mine);
              if (newer) {
                state.update(() => typingOfFiling(newer.form));
                setFiles(newer.attachments);
              }
            }}
          />
        )}
      </header>
      {preparation && <PreparationNote of={preparation} onReturned={() => navigate("/desk", { replace: true })} />}
      {preparing && <Alert type="info" showIcon title={`您正在为${signer}代拟。填写后请提交签发，签发后正式发起。`} />}
      <div className="form-columns">
        <PlainForm
          className="stack"
          noValidate
          onKeyDown={preventSubmitOnEnter}
          onSubmit={() => {
            setTried(true);
            press();
          }}
        >
          <FormFields
            procedure={procedure}
            form={form}
            onChange={(next) => setForm((before) => withFollowingDays(before, next, ui))}
            findings={currentFindings(found, judgement?.of, sent)}
            required={check.data?.marks?.required}
            refused={refused}
            showAll={tried}
          />
          <section className="panel panel-pad stack" aria-labelledby="files-title">
            <h2 id="files-title">附件</h2>
            <p className="muted">{ui.files ?? "有关材料，如无可不上传。"}</p>
            <Uploads value={files} onChange={setFiles} onBusy={setUploading} labelledBy="files-title" />
          </section>
          {submit.error && (held.length === 0 || refused.length > 0) && (
            <Alert
              type="warning"
              showIcon
              title={errorMessage(submit.error)}
              description={
                refused.length > 0 ? (
                  <ul>
                    {refused.map((f) => (
                      <li key={f.path + f.code}>{f.message}</li>
                    ))}
                  </ul>
                ) : (
                  !preparation && "填写的内容仍在草稿中。"
                )
              }
            />
          )}
          {lastWarnings.length > 0 && (
            <section className="last-warnings panel panel-pad" aria-label="提交前请核对">
              <FindingList findings={lastWarnings} />
            </section>
          )}
          <div className="form-submit panel panel-pad">
            <Button
              type="primary"
              size="large"
              htmlType="submit"
              loading={submit.isPending}
              aria-disabled={!ready}
              className={ready ? undefined : "button-off"}
              aria-describedby="submit-why"
            >
              {preparing ? `交${signer}签发` : (ui.submit ?? "提交申请")}
            </Button>
            <div id="submit-why" aria-live="polite">
              {uploading && <p>{unfinishedUpload}。</p>}
              {!judgement && !check.error && <p className="muted">正在检查…</p>}
              {blocks.length > 0 && listed.length === 0 && (
                <p className="muted">尚有 {blocks.length} 处需填写或修改。</p>
              )}
              {listed.length > 0 && (
                <>
                  <p>{stops.length > 0 ? "本事项无法申请：" : `暂无法提交，有 ${blocks.length} 处需要填写或修改。`}</p>
                  <ul className={stops.length > 0 ? "why-list why-stop" : "why-list"}>
                    {listed.slice(0, 6).map((f) => (
                      <li key={f.code + (f.field ?? "")}>{f.message}</li>
                    ))}
                    {listed.length > 6 && <li>另有 {listed.length - 6} 处，见「填写检查」</li>}
                  </ul>
                </>
              )}
              {judgement && blocks.length === 0 && (
                <p className="muted">{ui.after ?? describeFirstStep(judgement.plan[0])}</p>
              )}
            </div>
          </div>
        </PlainForm>
        <CheckPanel
          check={{ ...check, data: judgement && { ...judgement, findings } }}
          elsewhere={procedure.elsewhere ?? []}
          above={
            <Earlier procedure={procedure} form={form} onTake={(some) => setForm((now) => ({ ...now, ...some }))} />
          }
          below={ready && !procedure.effective_on_filing && <FormForecast kind={kind} form={sent} />}
        />
      </div>
    </div>
  );
}

/** Says who acts first. A plan that begins with a period, such as a display, names nobody. */
const describeFirstStep = (step?: { stage: string; who: string[] }) =>
  step?.stage && step.who.length > 0 ? `提交后由${step.who.join("、")}先行办理。` : "";

/** What the page before already knew goes into the field that says what the matter is. */
function startOf(
  schema: FieldSchema,
  ui: FormHints,
  role: string,
  about: string | undefined,
  communities: string[],
): FormData {
  const field = ["title", "matter"].find((f) => schema.properties?.[f]);
  const known = Object.entries(ui.by_role ?? {}).flatMap(([f, by]) => (role in by ? [[f, by[role]]] : []));
  return {
    ...Object.fromEntries(known),
    ...(about && field ? { [field]: about } : {}),
    ...(communities.length > 0 && schema.properties?.communities ? { communities } : {}),
  };
}
