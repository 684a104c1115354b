import { useEffect, useState } from "react";
import { api, data } from "../../api/client";
import type { components } from "../../api/schema";
import { moment } from "../../lib/dates";
import { saveBlob } from "../../lib/files";
import { isWordOnly } from "../../lib/printing";
import { Problem } from "../Screen";
import { whyNotRead } from "./api";
import "./letters.css";

type Listed = components["schemas"]["FollowedLetter"];
type Letter = components["schemas"]["ResidentLetter"];

/** The documents that were issued to the resident. One is open at a time. */
export function Letters({ code, letters }: { code: string; letters: Listed[] }) {
  const [open, setOpen] = useState<string>();
  return (
    <section aria-labelledby="letters" className="r-letters">
      <h2 id="letters">您的文书</h2>
      {letters.map((l) => (
        <div key={`${l.id} ${l.replaced}`}>
          <button
            type="button"
            className="r-button r-card"
            aria-expanded={open === l.id}
            onClick={() => setOpen(open === l.id ? undefined : l.id)}
          >
            {l.title}
            <span>
              {moment(l.at)}，{open === l.id ? "点击收起" : "点击查看"}
            </span>
          </button>
          {open === l.id && <OpenLetter code={code} id={l.id} />}
        </div>
      ))}
    </section>
  );
}

const blobOf = (base64: string) => new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]);

function OpenLetter({ code, id }: { code: string; id: string }) {
  const [letter, setLetter] = useState<Letter>();
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    data(api.POST("/api/v1/public/cases/letter", { body: { code, id } })).then(setLetter, setError);
  }, [code, id]);
  // While a letter is open, the page prints it alone, in the district's template. The server escapes all texts and writes no scripts.
  useEffect(() => {
    if (!letter) {
      return;
    }
    const sheet = document.createElement("div");
    sheet.className = "r-sheet";
    sheet.append(...new DOMParser().parseFromString(letter.html, "text/html").body.childNodes);
    document.body.append(sheet);
    document.body.classList.add("r-prints-sheet");
    return () => {
      sheet.remove();
      document.body.classList.remove("r-prints-sheet");
    };
  }, [letter]);

  if (!letter) {
    return error ? <Problem>{whyNotRead(error)}请收起后重新打开。</Problem> : <p role="status">正在打开…</p>;
  }
  const save = () => saveBlob(`${letter.title}.docx`, blobOf(letter.word));
  const fetchEnclosure = async (file: string, name: string) => {
    setError(undefined);
    const body = { code, id, file };
    saveBlob(name, await data(api.POST("/api/v1/public/cases/enclosure", { body, parseAs: "blob" })));
  };
  return (
    <>
      <article className="r-letter" aria-label={letter.title}>
        {letter.standing && <p className="r-problem">{letter.standing}</p>}
        <h3>{letter.title}</h3>
        <p className="r-quiet r-letter-end">编号 {letter.no}</p>
        {letter.to && <p>{letter.to}</p>}
        {(letter.paragraphs ?? []).map((paragraph, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a letter never changes
          <p key={i} className="r-letter-text">
            {paragraph}
          </p>
        ))}
        <p className="r-letter-end">
          {letter.signed}
          <br />
          {letter.day}
        </p>
      </article>
      {letter.enclosures?.map((e) => (
        <button
          key={e.id}
          type="button"
          className="r-button"
          onClick={() => fetchEnclosure(e.id, e.name).catch(setError)}
        >
          下载附件：{e.name}
        </button>
      ))}
      {Boolean(error) && <Problem>{whyNotRead(error)}</Problem>}
      <div className="r-row">
        {!isWordOnly(letter.html) && (
          <button type="button" className="r-button" onClick={() => window.print()}>
            打印
          </button>
        )}
        <button type="button" className="r-button" onClick={save}>
          存为 Word 文件
        </button>
      </div>
      <p className="r-quiet">如手机无法打印或需要盖章，请凭编号到办理单位领取。</p>
    </>
  );
}
