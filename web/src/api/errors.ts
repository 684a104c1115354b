/** One field the server refused. */
interface FieldError {
  path: string;
  code: string;
  message: string;
}

interface Problem {
  status?: number;
  detail?: string;
  code?: string;
  kept?: string;
  errors?: { path?: string; location?: string; code?: string; message?: string }[] | null;
}

/** A refused or failed request, with a message for the user. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly fields: FieldError[] = [],
    readonly kept = "",
  ) {
    super(message);
    this.name = "ApiError";
  }

  /** The request may have arrived: only the same request with the same key may be repeated. */
  get unknown(): boolean {
    return this.status === 0 || this.status >= 502;
  }
}

const general: Record<number, string> = {
  400: "请求的内容无法识别，请刷新页面后重试。",
  401: "登录已失效，请重新登录。",
  403: "请求被网关或防火墙拦截，操作未完成。请联系管理员。", // ours have a detail
  404: "该内容不存在，或不在您的查看范围内。",
  409: "状态已变化，请刷新后重试。",
  413: "提交的内容过大。",
  422: "填写内容有误，请检查后重新提交。",
  429: "操作过于频繁，请稍后再试。",
};

export async function errorOf(response: Response): Promise<ApiError> {
  let problem: Problem = {};
  try {
    problem = (await response.clone().json()) as Problem;
  } catch {
    // A proxy may answer with a page instead of a problem document.
  }
  if (response.status === 403 && !(problem.status === 403 && problem.code)) {
    problem = { code: "gateway" };
  }
  const message =
    problem.detail || general[response.status] || "服务暂时不可用，操作未完成，请稍后重试；如持续出现，请联系管理员。";
  const fields = (problem.errors ?? []).map((e) => ({
    path: e.path ?? e.location ?? "",
    code: e.code ?? "",
    message: e.message ?? "",
  }));
  return new ApiError(response.status, problem.code ?? "", message, fields, problem.kept ?? "");
}

export function networkError(): ApiError {
  return new ApiError(0, "network", "网络异常，无法确认操作是否成功。填写内容已保留，请稍后重试，不会重复提交。");
}

/** The Chinese message to show for any thrown value. */
export function errorMessage(error: unknown): string {
  return error instanceof ApiError ? error.message : "页面出现问题，请刷新后重试。";
}
