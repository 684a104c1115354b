import createClient, { type Middleware } from "openapi-fetch";
import { base } from "../lib/base";
import { newKey } from "../lib/ids";
import { isUnattended, unattendedHeader } from "./activity";
import { ApiError, errorOf, networkError } from "./errors";
import { fetchWithReauth } from "./reauth";
import type { paths } from "./schema";

const keyHeader = "Idempotency-Key";

type Listener = () => void;
const lost = new Set<Listener>();

/** Calls the listener whenever the server answers 401. Returns a function that unsubscribes. */
export function onSessionLost(listener: Listener): () => void {
  lost.add(listener);
  return () => lost.delete(listener);
}

const sentAt = new WeakMap<Request, number>();
let sessionSince = Number.NEGATIVE_INFINITY;

/** Runs a request that replaces the session. Requests that were sent before it ends may get 401, which loses nothing. */
export async function replacingSession<T>(replace: () => Promise<T>): Promise<T> {
  sessionSince = Number.POSITIVE_INFINITY;
  try {
    return await replace();
  } finally {
    sessionSince = performance.now();
  }
}

/** Returns a PUT or DELETE as a POST. Many firewalls pass only GET and POST, and refuse a header that names a method. */
async function asPost(request: Request): Promise<Request> {
  const { headers, credentials, signal } = request;
  const url = new URL(request.url);
  url.searchParams.set("http_method", request.method);
  return new Request(url, { method: "POST", headers, credentials, signal, body: await request.arrayBuffer() });
}

const middleware: Middleware = {
  onRequest({ request }) {
    sentAt.set(request, performance.now());
    if (isUnattended()) {
      request.headers.set(unattendedHeader, "yes");
    }
    return request.method === "PUT" || request.method === "DELETE" ? asPost(request) : request;
  },
  async onResponse({ request, response, schemaPath }) {
    if (response.ok) {
      return undefined;
    }
    const error = await errorOf(response);
    const isOfThisSession = (sentAt.get(request) ?? performance.now()) > sessionSince;
    if (error.status === 401 && isOfThisSession && !schemaPath.endsWith("/session")) {
      for (const listener of lost) {
        listener();
      }
    }
    throw error;
  },
  onError({ error }) {
    return error instanceof ApiError ? error : networkError();
  },
};

/** The API client. Every error response is thrown as an ApiError. */
export const api = createClient<paths>({ baseUrl: base, credentials: "same-origin", fetch: fetchWithReauth });
api.use(middleware);

/** Writes a list in a query as values separated by commas, as most routes expect it. */
export const querySerializer = { array: { style: "form", explode: false } } as const;

/** The Idempotency-Key header for a given key. */
export function idempotent(key: string): { [keyHeader]: string } {
  return { [keyHeader]: key };
}

/** The Idempotency-Key header with a new key, for a write that the user does not retry. */
export function once(): { [keyHeader]: string } {
  return idempotent(newKey());
}

/** Returns the body of a response; the client throws on failure. */
export async function data<T>(request: Promise<{ data?: T }>): Promise<T> {
  const answer = await request;
  return answer.data as T;
}

/** Like `data`, for a response with free-form JSON (forms and their schemas) that T types more precisely than OpenAPI does. */
export function dataAs<T>(request: Promise<{ data?: unknown }>): Promise<T> {
  return data(request) as Promise<T>;
}
