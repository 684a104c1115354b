import { type ChangeEvent, useEffect, useState } from "react";
import { Problem } from "../Screen";
import type { Field } from "./api";
import { Group } from "./FieldBox";
import { type Files, isUnsent, paperOf } from "./papers";

interface Props {
  field: Field;
  names: string[];
  files: Files;
  problem?: string;
  /** A file is being made smaller. */
  busy: boolean;
  onBusy: (busy: boolean) => void;
  onChange: (names: string[], added: Files, removed?: string) => void;
}

const usualFiles = 10;

/** Lets a resident upload a supporting document, as photos of its pages or as a PDF. */
export function PaperBox({ field, names, files, problem, busy, onBusy, onChange }: Props) {
  const [refusal, setRefusal] = useState<string>();
  const most = field.most || usualFiles;

  const add = async ({ target }: ChangeEvent<HTMLInputElement>) => {
    const added: Files = {};
    setRefusal(undefined);
    onBusy(true);
    for (const file of Array.from(target.files ?? [])) {
      const full = names.length + Object.keys(added).length >= most;
      const paper = full ? `最多 ${most} 份，超出部分未添加。` : await paperOf(file);
      if (typeof paper === "string") {
        setRefusal(paper);
      } else {
        Object.assign(added, paper);
      }
    }
    target.value = ""; // the same file can be chosen again
    onBusy(false);
    onChange([...names, ...Object.keys(added)], added);
  };
  const remove = (name: string) => {
    setRefusal(undefined);
    onChange(
      names.filter((n) => n !== name),
      {},
      name,
    );
  };

  const input = { className: "r-hidden", type: "file", disabled: busy, onChange: add };
  return (
    <Group field={field} problem={problem}>
      <p className="r-quiet" role="status">
        {busy
          ? "正在处理…"
          : names.length > 0
            ? `已添加 ${names.length} 份，最多 ${most} 份。`
            : "请逐页拍摄，确保字迹清晰。"}
      </p>
      {refusal && <Problem>{refusal}</Problem>}
      {names.map((name, i) => {
        const file = files[name];
        const called = `「${field.title}」第 ${i + 1} 份`;
        return (
          <div key={name} className="r-shot">
            {file?.type === "image/jpeg" ? (
              <Picture file={file} alt={called} />
            ) : (
              <p className="r-note">
                第 {i + 1} 份：{isUnsent(name) ? "PDF 文件" : "已提交"}
              </p>
            )}
            <button
              type="button"
              className="r-button"
              disabled={busy}
              aria-label={`删除${called}`}
              onClick={() => remove(name)}
            >
              删除
            </button>
          </div>
        );
      })}
      {names.length < most && (
        <div className="r-row">
          <label className="r-button r-file">
            拍照
            <input {...input} accept="image/*" capture="environment" />
          </label>
          <label className="r-button r-file">
            从相册选择
            <input {...input} accept="image/*" multiple />
          </label>
          <label className="r-button r-file">
            选择 PDF 文件
            <input {...input} accept="application/pdf,.pdf" multiple />
          </label>
        </div>
      )}
    </Group>
  );
}

function Picture({ file, alt }: { file: Blob; alt: string }) {
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    const made = URL.createObjectURL(file);
    setAddress(made);
    return () => URL.revokeObjectURL(made);
  }, [file]);
  return <img src={address} alt={alt} />;
}
