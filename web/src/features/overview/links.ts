/** What a number of the overview counts. Without a focus: the open cases. */
export interface Counted {
  area?: string;
  kind?: string;
  segment?: string;
  focus?: string;
}

/** The list with exactly the cases that a number counts. */
export function listLink(of: Counted): string {
  const search = new URLSearchParams(of.focus ? {} : { open: "true" });
  for (const [name, value] of Object.entries(of)) {
    if (value) {
      search.set(name, value);
    }
  }
  return `/cases?${search}`;
}
