/** Returns the distinct words of a text, in order. Commas, semicolons, 、 and white space separate them. */
export function splitWords(text: string): string[] {
  return [...new Set(text.split(/[、，,；;\s]+/).filter(Boolean))];
}

/** Returns the text that shows a list of words: what the user has typed, as long as that says the same. */
export function textOfWords(words: string[], typed: string): string {
  const joined = words.join("、");
  return splitWords(typed).join("、") === joined ? typed : joined;
}
