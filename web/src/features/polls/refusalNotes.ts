/** What the tab keeps of a refused ballot. The choice is secret, and is never stored. */
export interface RefusalNote {
  voter: string;
  /** Says that the ballot is not recorded, or that this is unknown. */
  outcome: string;
  why: string;
}

/** The refusals of one user in one form of a vote. They outlast a reload, so that a clerk who typed ahead sees them. */
export function refusalNotes(user: string, poll: string, form: string) {
  const key = `refused:${user}:${poll}:${form}`;
  const read = (): RefusalNote[] => JSON.parse(sessionStorage.getItem(key) ?? "[]");
  const write = (notes: RefusalNote[]) => sessionStorage.setItem(key, JSON.stringify(notes));
  const without = (voter: string) => read().filter((note) => note.voter !== voter);

  return {
    read,
    keep: ({ voter, outcome, why }: RefusalNote) => write([{ voter, outcome, why }, ...without(voter)]),
    forget: (voter: string) => write(without(voter)),
  };
}
