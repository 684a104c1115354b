import { type ChangeEvent, useState } from "react";
import { Problem } from "../Screen";
import { maxPictures, shrink } from "./pictures";

/** The pseudo field name of the pictures. It cannot clash, because real field names have no hyphen. */
export const picturesName = "the-pictures";

interface Props {
  pictures: string[];
  /** The server's error message about the pictures. */
  problem?: string;
  /** Whether a picture is being scaled down. */
  busy: boolean;
  onBusy: (busy: boolean) => void;
  onChange: (pictures: string[]) => void;
}

/**
 * Lets a resident attach photos. Camera and album have separate buttons, because many phones offer only one of them
 * when asked for both.
 */
export function PictureBox({ pictures, problem, busy, onBusy, onChange }: Props) {
  const [slip, setSlip] = useState<string>();

  const add = async ({ target }: ChangeEvent<HTMLInputElement>) => {
    const all = [...pictures];
    setSlip(undefined);
    onBusy(true);
    // One after the other: an old phone has no room for three photographs at their full size.
    for (const file of Array.from(target.files ?? [])) {
      if (all.length === maxPictures) {
        setSlip(`最多 ${maxPictures} 张，超出部分未添加。`);
        break;
      }
      try {
        const picture = await shrink(file);
        if (!all.includes(picture)) {
          all.push(picture);
        }
      } catch {
        setSlip("有一张照片无法打开。请重新拍摄，或不附照片提交。");
      }
    }
    target.value = ""; // the same file can be chosen again
    onBusy(false);
    onChange(all);
  };
  const remove = (picture: string) => {
    setSlip(undefined);
    onChange(pictures.filter((p) => p !== picture));
  };

  return (
    <section id={`box-${picturesName}`} className="r-field" aria-labelledby="pictures">
      <p id="pictures" className="r-question">
        照片（选填）
      </p>
      <p className="r-quiet" role="status">
        {busy
          ? "正在处理照片…"
          : `最多 ${maxPictures} 张${pictures.length > 0 ? `，已添加 ${pictures.length} 张` : ""}。`}
      </p>
      <p className="r-quiet">办理人员可查看照片，请避免拍到您自己。</p>
      {(slip ?? problem) && <Problem>{slip ?? problem}</Problem>}
      {pictures.map((picture, i) => (
        <div key={picture} className="r-shot">
          <img src={picture} alt={`第 ${i + 1} 张照片`} />
          <button
            type="button"
            className="r-button"
            disabled={busy}
            aria-label={`删除第 ${i + 1} 张照片`}
            onClick={() => remove(picture)}
          >
            删除
          </button>
        </div>
      ))}
      {pictures.length < maxPictures && (
        <div className="r-row">
          <label className="r-button r-file">
            拍照
            <input
              className="r-hidden"
              type="file"
              accept="image/*"
              capture="environment"
              disabled={busy}
              onChange={add}
            />
          </label>
          <label className="r-button r-file">
            从相册选择
            <input className="r-hidden" type="file" accept="image/*" multiple disabled={busy} onChange={add} />
          </label>
        </div>
      )}
    </section>
  );
}
