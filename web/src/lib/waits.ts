/** The next step of a case, and who acts. While only time has to pass, the server puts the awaited event into both. */
interface NextStep {
  next_title?: string;
  next_who?: string;
}

/**
 * Returns a case whose awaited event is worded as awaited. 公示届满 alone would say that the display has ended.
 * The regular expression repeats `wording.WaitSubject`, so change both together.
 */
export function withWaitWords<T extends NextStep>(c: T): T {
  if (!c.next_title || c.next_title !== c.next_who) {
    return c;
  }
  const words = `等待${c.next_title.replace(/^等[待候](?!期)/, "")}`;
  return { ...c, next_title: words, next_who: words };
}
