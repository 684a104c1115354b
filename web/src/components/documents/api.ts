import { useQuery } from "@tanstack/react-query";
import { api, data, querySerializer } from "../../api/client";
import { keys } from "../../api/keys";
import { saveBlob } from "../../lib/files";
import { type DocumentChoice, fileNameOf } from "./choice";

/** Lists the documents of some cases, with those that do not exist yet. */
export function useDocuments(cases: string[]) {
  return useQuery({
    queryKey: keys.documents(cases),
    enabled: cases.length > 0,
    queryFn: async () =>
      (await data(api.GET("/api/v1/documents", { params: { query: { case: cases } }, querySerializer }))).items,
  });
}

function request({ kind, cases, id, current, filter = [] }: DocumentChoice) {
  // Cases are separated by commas. A filter may hold one, so it is repeated instead.
  const query = { case: [cases.join(",")], ...(id ? { id: [id] } : {}), ...(current ? { current } : {}), filter };
  return { params: { path: { kind }, query } };
}

/** Reads documents as HTML, once for each visit: a reading of a voters' roll is audited, and may be large. */
export function useDocumentPage(choice: DocumentChoice) {
  return useQuery({
    queryKey: keys.documentPage(choice),
    queryFn: () => data(api.GET("/api/v1/documents/{kind}/html", { ...request(choice), parseAs: "text" })),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
}

/** The answer to a request for a file. */
export interface Download {
  data?: Blob;
  response: Response;
}

/** Saves a file under the name that the server gave it. */
export function saveDownload(answer: Download): void {
  saveBlob(fileNameOf(answer.response.headers.get("Content-Disposition")), answer.data as Blob);
}

export async function downloadDocuments(choice: DocumentChoice): Promise<void> {
  saveDownload(await api.GET("/api/v1/documents/{kind}/docx", { ...request(choice), parseAs: "blob" }));
}
