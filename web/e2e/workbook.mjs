// Reads the workbooks that the program exports.
import { inflateRawSync } from "node:zlib";

/** Returns the text of a file in a zip archive, or "" if the archive lacks it. */
function unzip(zip, name) {
  const entry = zip.lastIndexOf(name) - 46; // the directory at the end of the archive names it last
  if (entry < 0) {
    return "";
  }
  const head = zip.readUInt32LE(entry + 42);
  const start = head + 30 + zip.readUInt16LE(head + 26) + zip.readUInt16LE(head + 28);
  return inflateRawSync(zip.subarray(start)).toString();
}

const textOf = (xml) => xml.replace(/<[^>]*>/g, "");

/** Returns the rows of a workbook's first sheet, each as an object whose keys are the texts of the first row. */
export function rowsOf(workbook) {
  const shared = (unzip(workbook, "xl/sharedStrings.xml").match(/<si>.*?<\/si>/gs) ?? []).map(textOf);
  const cellsOf = (row) =>
    [...row.matchAll(/<c r="([A-Z]+)\d+"([^>/]*)>(.*?)<\/c>/gs)].map(([, column, attributes, value]) => [
      column,
      attributes.includes('t="s"') ? shared[textOf(value)] : textOf(value),
    ]);
  const [heads, ...rows] = unzip(workbook, "xl/worksheets/sheet1.xml").split("<row ").slice(1).map(cellsOf);
  const titles = new Map(heads);
  return rows.map((cells) => Object.fromEntries(cells.map(([column, text]) => [titles.get(column), text])));
}
