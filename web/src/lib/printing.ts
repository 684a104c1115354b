/** Reports whether the server has marked a document's page as one that must be printed from its Word file. */
export function isWordOnly(html: string | undefined): boolean {
  return html?.includes('<div class="limits">') ?? false;
}
