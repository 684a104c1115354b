import type { RJSFSchema, WidgetProps } from "@rjsf/utils";
import { useQueries, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Attachment, FormData } from "../../api/types";
import { Uploads } from "../../components/Uploads";
import { countUploads } from "./uploading";

/**
 * The form field for uploading a supporting document. The form holds only the files' ids, so their names are looked up.
 */
export function PaperWidget(props: WidgetProps<FormData, RJSFSchema>) {
  const { id, value, schema } = props;
  const ids = (Array.isArray(value) ? value : []) as string[];
  const client = useQueryClient();
  const found = useQueries({
    queries: ids.map((file) => ({
      queryKey: keys.attachment(file),
      queryFn: () => data(api.GET("/api/v1/attachments/{id}/about", { params: { path: { id: file } } })),
      staleTime: Number.POSITIVE_INFINITY,
    })),
  });
  const files = ids.map((file, i) => found[i]?.data ?? standIn(file, found[i]?.isError));

  const [busy, setBusy] = useState(false);
  useEffect(() => {
    if (busy) {
      countUploads(1);
      return () => countUploads(-1);
    }
  }, [busy]);

  // An upload ends long after the render that began it.
  const latest = useRef(props);
  latest.current = props;
  const change = (next: Attachment[]) => {
    for (const file of next.filter((f) => f.sha256)) {
      client.setQueryData(keys.attachment(file.id), file);
    }
    const nextIds = next.map((f) => f.id);
    latest.current.onChange(nextIds);
    latest.current.onBlur(id, nextIds as never);
  };
  return (
    <div id={id} tabIndex={-1}>
      <Uploads value={files} onChange={change} onBusy={setBusy} labelledBy={`${id}-label`} />
      {schema.maxItems !== undefined && <p className="muted">最多 {schema.maxItems} 个文件，可逐页拍照上传</p>}
    </div>
  );
}

function standIn(id: string, failed?: boolean): Attachment {
  const name = failed ? "文件无法打开，请移除后重新上传" : "正在读取…";
  return { id, name, type: "image/", size: 0, sha256: "", by: "", by_name: "", unit: "", at: "" };
}
