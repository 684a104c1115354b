// The first character of each initial in the order of pinyin. No syllable begins with I, U or V.
const firstOfInitial = Object.entries({
  A: "吖",
  B: "八",
  C: "嚓",
  D: "咑",
  E: "妸",
  F: "发",
  G: "旮",
  H: "哈",
  J: "丌",
  K: "咔",
  L: "垃",
  M: "呣",
  N: "拏",
  O: "喔",
  P: "妑",
  Q: "七",
  R: "呥",
  S: "仨",
  T: "他",
  W: "穵",
  X: "夕",
  Y: "丫",
  Z: "帀",
});

/**
 * Suggests the code of a district or street: the pinyin initials of its own name, QL for 云汀市青岚区. A character with several readings
 * may get the wrong one, so the user can correct the result.
 */
export function suggestCode(name: string): string {
  const own = name
    .trim()
    .replace(/(?<=..)(街道办事处|街道办|街道|新区|[区县市旗镇乡])$/, "")
    .replace(/^.{2,}[省市区县](?=..)/, "");
  const { compare } = new Intl.Collator("zh-CN");
  const characters = own.match(/[\u4e00-\u9fff]/g) ?? [];
  return characters
    .slice(0, 4)
    .map((character) => firstOfInitial.filter(([, first]) => compare(first, character) <= 0).pop()?.[0] ?? "A")
    .join("");
}
