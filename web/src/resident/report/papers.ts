// Stores the supporting documents (papers) of a resident's draft in IndexedDB, since localStorage holds only a few
// photos.

import { useEffect, useRef, useState } from "react";
import { base } from "../../lib/base";
import { newKey } from "../../lib/ids";
import { blobOf, shrink } from "./pictures";

/** By the name with which a field lists them. */
export type Files = Record<string, Blob>;

const unsent = "new:";
const maxPDF = 10 << 20;

/** Any other name in a field is the id of a file that the server has. */
export function isUnsent(name: string): boolean {
  return name.startsWith(unsent);
}

/** Runs one request. Where the phone forbids storage, the files last as long as the page stays open. */
function stored<T>(request: (store: IDBObjectStore) => IDBRequest<T>): Promise<T | undefined> {
  return new Promise<T>((resolve, reject) => {
    setTimeout(reject, 3000); // some browsers never answer
    const opening = indexedDB.open(`gongzhi${base}.report`);
    opening.onupgradeneeded = () => opening.result.createObjectStore("papers");
    opening.onerror = reject;
    opening.onsuccess = () => {
      try {
        const asked = request(opening.result.transaction("papers", "readwrite").objectStore("papers"));
        asked.onsuccess = () => resolve(asked.result);
        asked.onerror = reject;
      } catch (error) {
        reject(error);
      }
      opening.result.close();
    };
  }).catch(() => undefined);
}

export function dropPapers(draft: string): void {
  void stored((store) => store.delete(draft));
}

/** The files of a draft, undefined until they are read, and the function that changes them. */
export function usePapers(draft: string, wanted: boolean) {
  const [files, setFiles] = useState<Files | undefined>(wanted ? undefined : {});
  const latest = useRef<Files>({});
  useEffect(() => {
    if (wanted) {
      void stored<Files | undefined>((store) => store.get(draft)).then((kept) => {
        latest.current = { ...kept, ...latest.current };
        setFiles(latest.current);
      });
    }
  }, [draft, wanted]);
  const change = (added: Files, removed?: string) => {
    const { [removed ?? ""]: _, ...rest } = latest.current;
    latest.current = { ...rest, ...added };
    setFiles(latest.current);
    void stored((store) => store.put(latest.current, draft));
  };
  return [files, change] as const;
}

/** A chosen file under a new name: a picture scaled down, a PDF as it is. A text says why it is refused. */
export async function paperOf(file: File): Promise<Files | string> {
  try {
    if ((await new Response(file.slice(0, 5)).text()) !== "%PDF-") {
      return { [unsent + newKey()]: blobOf(await shrink(file)) };
    }
    if (file.size > maxPDF) {
      return "该 PDF 超过 10 MB，请改为逐页拍照。";
    }
    // A copy: the phone may take the chosen file back.
    return { [unsent + newKey()]: new Blob([await new Response(file).arrayBuffer()], { type: "application/pdf" }) };
  } catch {
    return "有一个文件无法打开。仅支持照片和 PDF，请重新拍摄。";
  }
}
