// Finds the names in rows that were copied from a table, whose cells are separated by tabs.

const nameHeading = /姓名|^(?:名字|候选人|委托人|受托人|[被受]委托人|代理人)$/;

/** What lists of people say beside a name. */
const details = [
  nameHeading,
  /^[^\p{L}]*[Xx]?$/u, // a number, a day, a telephone or an identity number
  /^[^（(]*\d+(?:岁|年|月|组|栋|幢|号|楼|室|单元)/,
  /^(?:男|女|是|否|无|汉|.{1,4}族|群众|.*[党团委]员|.*(?:书记|主任|组长|代表|社区|小区|支部|小组))$/,
  /^(?:小学|初中|高中|中专|大专|专科|本科|大学|研究生|硕士|博士)$/,
];

/** What is typed after the last pasted cell. */
const typedEnd = /[、，,][^\t\n]*$/;

const withoutSpaces = (cell = "") => cell.replace(/\s/g, "");

const isNameHeading = (cell: string) => nameHeading.test(withoutSpaces(cell));

/** Whether a column is filled, and at most half of its cells are details. */
function holdsNames(rows: string[][], column: number): boolean {
  const cells = rows.map((row) => withoutSpaces(row[column])).filter(Boolean);
  const detailCells = cells.filter((cell) => details.some((pattern) => pattern.test(cell)));
  return cells.length > 0 && 2 * detailCells.length <= cells.length;
}

/**
 * Returns a text without the headings of its table and without the columns that hold no names. A heading such as 姓名
 * decides, or else what the cells hold. A table without any names and a line without tabs stay as they are.
 */
export function onlyNameColumns(text: string): string {
  const typed = text.includes("\t") ? (typedEnd.exec(text)?.[0] ?? "") : "";
  const lines = text.slice(0, text.length - typed.length).split(/\r?\n/);
  const rows = lines.map((line) => line.split("\t"));
  const isInTable = (row: string[]) => row.length > 1;

  const headingAt = rows.findIndex((row) => rows.length > 1 && isInTable(row) && row.some(isNameHeading));
  const headings = rows[headingAt];
  const isTitle = (row: string[], at: number) => at < headingAt && isInTable(row) && row.filter(Boolean).length < 2;
  const isHeading = (row: string[]) => withoutSpaces(row[0]) === "姓名" || (isInTable(row) && row.some(isNameHeading));
  const body = rows.filter((row, at) => !isTitle(row, at) && !(rows.length > 1 && isHeading(row)));

  const table = body.filter(isInTable);
  const width = Math.max(0, ...table.map((row) => row.length));
  const isKept = Array.from({ length: width }, (_, column) =>
    headings ? isNameHeading(headings[column] ?? "") : holdsNames(table, column),
  );

  const cellsOf = (row: string[]) => (isInTable(row) && isKept.includes(true) ? row.filter((_, i) => isKept[i]) : row);
  return body.map((row) => cellsOf(row).join("\t")).join("\n") + typed;
}
