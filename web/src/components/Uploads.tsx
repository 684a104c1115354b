import { DeleteOutlined, PaperClipOutlined, UploadOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { useEffect, useId, useRef, useState } from "react";
import { errorMessage } from "../api/errors";
import type { Attachment } from "../api/types";
import { attachmentUrl, upload } from "../api/upload";
import { fileProblem, formatBytes } from "../lib/files";

interface Running {
  key: number;
  name: string;
  percent: number;
  problem?: string;
}

interface Props {
  value: Attachment[];
  onChange: (files: Attachment[]) => void;
  /** Reports that a file is on its way, or has failed and is not yet given up. The form must not be sent without it. */
  onBusy?: (busy: boolean) => void;
  labelledBy: string;
}

/** Why a form cannot be sent while `Uploads` is busy. */
export const unfinishedUpload = "部分附件尚未上传完毕。如无法上传，请点击该附件旁的「取消上传」后提交";

let serial = 0;

/** Uploads attachments by file picker or drop, showing progress and errors. */
export function Uploads({ value, onChange, onBusy, labelledBy }: Props) {
  const input = useRef<HTMLInputElement>(null);
  const done = useRef(value);
  const [running, setRunning] = useState<Running[]>([]);
  const hint = useId();
  done.current = value;
  const busy = running.length > 0;
  useEffect(() => {
    onBusy?.(busy);
    return () => onBusy?.(false);
  }, [busy, onBusy]);

  const update = (key: number, change: Partial<Running>) =>
    setRunning((all) => all.map((r) => (r.key === key ? { ...r, ...change } : r)));
  const drop = (key: number) => setRunning((all) => all.filter((r) => r.key !== key));

  const take = async (file: File) => {
    const key = ++serial;
    const problem = fileProblem(file.size);
    const isEarlierAttempt = (r: Running) => r.problem && r.name === file.name;
    setRunning((all) => [...all.filter((r) => !isEarlierAttempt(r)), { key, name: file.name, percent: 0, problem }]);
    if (problem) {
      return;
    }
    try {
      const attachment = await upload(file, (percent) => update(key, { percent }));
      drop(key);
      if (!done.current.some((f) => f.id === attachment.id)) {
        done.current = [...done.current, attachment];
        onChange(done.current);
      }
    } catch (error) {
      update(key, { problem: errorMessage(error) });
    }
  };
  const takeAll = (files: FileList | null) => {
    for (const file of files ?? []) {
      void take(file);
    }
  };
  return (
    <section
      className="uploads"
      aria-labelledby={labelledBy}
      onDragOver={(e) => e.preventDefault()}
      onDrop={(e) => {
        e.preventDefault();
        takeAll(e.dataTransfer.files);
      }}
    >
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={(e) => {
          takeAll(e.target.files);
          e.target.value = "";
        }}
      />
      <div className="row">
        <Button
          icon={<UploadOutlined aria-hidden />}
          onClick={() => input.current?.click()}
          aria-describedby={`${labelledBy} ${hint}`}
        >
          选择文件
        </Button>
        <span className="muted" id={hint}>
          PDF、OFD、Word、Excel 或图片，每个不超过 20 MB，可拖放至此处
        </span>
      </div>
      <ul className="files" aria-live="polite">
        {value.map((f) => (
          <li key={f.id} className="file">
            <PaperClipOutlined aria-hidden />
            <FileLink file={f} />
            <span className="muted num">{formatBytes(f.size)}</span>
            <Button
              type="text"
              size="small"
              icon={<DeleteOutlined aria-hidden />}
              aria-label={`移除 ${f.name}`}
              onClick={() => onChange(value.filter((x) => x.id !== f.id))}
            />
          </li>
        ))}
        {running.map((r) => (
          <li key={r.key} className="file">
            <PaperClipOutlined aria-hidden />
            <span className="file-name">{r.name}</span>
            {r.problem ? (
              <>
                <span className="file-problem">{r.problem}</span>
                <Button size="small" onClick={() => drop(r.key)}>
                  取消上传
                </Button>
              </>
            ) : (
              <progress value={r.percent} max={100} aria-label={`${r.name} 已上传 ${r.percent}%`} />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A PDF opens in a new tab. Browsers cannot show the other documents, so their link says that it downloads. */
function FileLink({ file }: { file: Attachment }) {
  if (file.type === "application/pdf") {
    return (
      <a
        href={`${attachmentUrl(file.id)}?inline=true`}
        target="_blank"
        rel="noreferrer"
        className="file-name"
        title="在新窗口打开"
      >
        {file.name}
      </a>
    );
  }
  return (
    <>
      <a href={attachmentUrl(file.id)} className="file-name">
        {file.name}
      </a>
      {!file.type.startsWith("image/") && <span className="muted">下载后打开</span>}
    </>
  );
}

/** A picture that is small enough to be shown without being asked for. */
const isShown = (f: Attachment) => /^image\/(jpeg|png)$/.test(f.type) && f.size < 1 << 20;

export function FileList({ files, pictures }: { files: Attachment[]; pictures?: boolean }) {
  return (
    <ul className="files">
      {files.map((f) => (
        <li key={f.id} className="file">
          <PaperClipOutlined aria-hidden />
          <FileLink file={f} />
          <span className="muted num">{formatBytes(f.size)}</span>
          {pictures && isShown(f) && (
            <span className="file-picture">
              <img src={attachmentUrl(f.id)} alt={`${f.name} 的内容`} loading="lazy" />
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
