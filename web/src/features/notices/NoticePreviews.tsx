import { useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import type { FormData } from "../../api/types";
import { DocumentView } from "../../components/documents/DocumentView";
import { useDebounced } from "../../lib/useDebounced";
import "../../components/notice.css";

interface Props {
  task: string;
  answer: string;
  opinion: string;
  /** The application as it is being filled in. */
  form?: FormData | undefined;
  /** The day of the step, if it is before today. */
  day?: string;
  /** The task is answered, or its answer is on the way. The server has no preview of it then. */
  isClosed: boolean;
}

/** Previews the public notices that an answer will publish, so that the user can read them first. */
export function NoticePreviews({ task, answer, opinion, form, day, isClosed }: Props) {
  const text = JSON.stringify({ answer, opinion, form, happened: day && { day } });
  const settled = useDebounced(text, 600);
  const query = useQuery({
    queryKey: ["notice-previews", task, settled],
    queryFn: () =>
      data(api.POST("/api/v1/tasks/{id}/notices", { params: { path: { id: task } }, body: JSON.parse(settled) })),
    enabled: !isClosed,
    placeholderData: (old) => old,
    gcTime: 60_000,
  });
  const notices = query.data ?? [];
  if (notices.length === 0) {
    return null;
  }
  return (
    <section className="notice-previews" aria-label="拟发布公告">
      <p className="field-label">
        办理后公布 {notices.length} 份公告，张贴样式如下
        {(text !== settled || query.isPlaceholderData) && <span className="muted">正在更新…</span>}
      </p>
      {notices.map((n, i) => (
        <details key={n.title} open={i === 0}>
          <summary>
            {n.no && `第 ${n.no} 号　`}
            {n.title}
          </summary>
          <DocumentView html={n.html} small />
        </details>
      ))}
    </section>
  );
}
