import { api, data, idempotent } from "../../api/client";
import { ApiError, errorOf, networkError } from "../../api/errors";
import type { components } from "../../api/schema";
import { withBase } from "../../lib/base";

type S = components["schemas"];
export type PublicForm = S["PublicForm"];
export type Field = S["FlowField"];
export type Community = S["PublicCommunity"];
export type Receipt = S["PublicReceipt"];
export type Followed = S["Followed"];
export type Ask = S["FollowedAsk"];
export type Supplement = S["ResidentCorrection"];
export type Computed = S["ComputedValue"];
/** Identifies a form: a new application by its `kind`, or one that is being supplemented by its lookup code. */
export type FormOf = Omit<S["UnsentForm"], "form">;

/** The request timeout. A broken connection often gives no error, and the resident must be able to try again. */
const patience = 45_000;

export function impatient(): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), patience);
  return controller.signal;
}

export async function readForms(): Promise<PublicForm[]> {
  return (await data(api.GET("/api/v1/public/forms", { signal: impatient() }))) ?? [];
}

export function follow(code: string): Promise<Followed> {
  return data(api.POST("/api/v1/public/cases/follow", { body: { code }, signal: impatient() }));
}

export function answer(body: S["ResidentAnswer"], key: string): Promise<Followed> {
  return data(
    api.POST("/api/v1/public/cases/answer", { params: { header: idempotent(key) }, body, signal: impatient() }),
  );
}

export async function compute(body: S["UnsentForm"]): Promise<Computed[]> {
  return (await data(api.POST("/api/v1/public/forms/computed", { body, signal: impatient() }))) ?? [];
}

/** Returns the message for a failed read. The client's own message for a network error is worded for writes. */
export function whyNotRead(error: unknown): string {
  return error instanceof ApiError && error.status > 0 ? error.message : "网络异常，请稍后重试。";
}

export interface Filing {
  kind: string;
  /** JSON */
  form: string;
  /** The version of the notice about personal data that was shown. */
  notice: number;
  pictures: Blob[];
  papers: Blob[];
}

type Progress = (percent: number) => void;

export function file(
  { kind, form, notice, pictures, papers }: Filing,
  key: string,
  onProgress: Progress,
): Promise<Receipt> {
  return upload("/api/v1/public/cases", { kind, form, notice: String(notice) }, { pictures, papers }, key, onProgress);
}

export function sendSupplement(
  fields: Record<string, string>,
  papers: Blob[],
  key: string,
  onProgress: Progress,
): Promise<Followed> {
  return upload("/api/v1/public/cases/correction", fields, { papers }, key, onProgress);
}

/** Sends a form with its files and tells how far it is; fetch cannot report the progress of an upload. */
function upload<T extends { number: string }>(
  path: string,
  fields: Record<string, string>,
  files: Record<string, Blob[]>,
  key: string,
  onProgress: Progress,
): Promise<T> {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) {
    body.append(name, value);
  }
  for (const [name, all] of Object.entries(files)) {
    for (const blob of all) {
      // The name of the phone's file says when it was taken, and on what.
      body.append(name, blob, blob.type === "application/pdf" ? "paper.pdf" : "picture.jpg");
    }
  }
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    let silence = setTimeout(() => request.abort(), patience);
    request.open("POST", withBase(path));
    request.setRequestHeader("Idempotency-Key", key);
    request.responseType = "json";
    request.upload.onprogress = (e) => {
      clearTimeout(silence);
      silence = setTimeout(() => request.abort(), patience);
      if (e.lengthComputable) {
        onProgress(Math.floor((e.loaded / e.total) * 100));
      }
    };
    request.onloadend = () => {
      clearTimeout(silence);
      const { status } = request;
      const said: T | null = request.response;
      if (status >= 400) {
        errorOf(new Response(JSON.stringify(said ?? {}), { status })).then(reject, reject);
      } else if (said?.number) {
        resolve(said);
      } else {
        reject(networkError()); // also the login page of a public wireless network, which answers 200
      }
    };
    request.send(body);
  });
}
