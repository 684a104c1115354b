// Writes table.txt to standard output. The sources and their licences are in NOTICE.
//
//   node make_table.mjs cnchar.order.min.js Unihan_IRGSources.txt Unihan_OtherMappings.txt > table.txt
import { readFileSync } from "node:fs";

const [order, sources, mappings] = process.argv.slice(2).map((file) => readFileSync(file, "utf8"));

/** Returns the first number of a Unihan property for each character. */
function unihan(text, property, number) {
  const lines = text.matchAll(new RegExp(`^U\\+(\\w+)\\t${property}\\t${number}`, "gm"));
  return new Map([...lines].map(([, code, n]) => [String.fromCodePoint(parseInt(code, 16)), Number(n)]));
}
const counts = unihan(sources, "kTotalStrokes", "(\\d+)");
const standard = unihan(mappings, "kTGH", "2013:(\\d+)"); // place in 通用规范汉字表

// 横 and 提 are 1, 竖 and 竖钩 2, 撇 3, 点 and 捺 4. All other strokes are 折, 5.
const classes = { j: 1, i: 1, f: 2, g: 2, s: 3, k: 4, d: 4, l: 4 };
const sequences = new Map();
for (const [char, letters] of Object.entries(JSON.parse(order.match(/JSON\.parse\('(.*?)'\)/)[1]))) {
  if (letters.length === counts.get(char)) sequences.set(char, [...letters].map((l) => classes[l] ?? 5).join(""));
}

// Each of the three levels of the standard table is in stroke order. A character of it without a sequence follows its predecessor.
let before = "";
for (const [char, place] of [...standard].sort((a, b) => a[1] - b[1])) {
  if (place === 3501 || place === 6501 || before.length !== counts.get(char)) before = "0".repeat(counts.get(char));
  before = sequences.get(char) ?? before;
  sequences.set(char, before);
}

const rows = [];
for (const [char, n] of counts) {
  if (sequences.has(char) || /[\u3400-\u9fff]/.test(char)) (rows[n] ??= []).push(char);
}
const key = (char) => `${sequences.get(char) ?? 9} ${String(standard.get(char) ?? 9999).padStart(4, "0")} ${char}`;
rows.forEach((row, n) => console.log(n, row.sort((a, b) => (key(a) < key(b) ? -1 : 1)).join("")));
