// Money is an integer number of fen (分) everywhere; strings are parsed digit by digit, never through a float.

/** The largest amount a form accepts: 1,000,000,000.00 yuan, far below the safe integers. */
const maxFen = 100_000_000_000;

type Parsed = { ok: true; fen: number } | { ok: false; message: string };

const shape = /^\u00a5? ?([1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?: \d{3})+|\d+)(?:\.(\d*))? ?([万亿])? ?元?$/;

/** How many decimals make a fen, by the unit. */
const places: Record<string, number> = { 万: 6, 亿: 10 };

/**
 * Parses «9,600.00» as 960000 fen; full-width characters and «12万» are accepted too. Ambiguous input (1200,50) is
 * refused. The server's rules.ReadYuan does the same; both are tested with rules/testdata/money.json.
 */
export function parseYuan(input: string): Parsed {
  const [, whole, decimals = "", unit = ""] = shape.exec(halfWidth(input).replace(/\s+/g, " ").trim()) ?? [];
  const wanted = places[unit] ?? 2;
  if (whole === undefined || decimals.length > wanted) {
    return { ok: false, message: "请填写金额，单位元，最多两位小数，小数点不能写成逗号，例如 9600.50 或 12万" };
  }
  const fen = BigInt(whole.replace(/[, ]/g, "") + decimals.padEnd(wanted, "0"));
  return fen > maxFen ? { ok: false, message: "金额过大，最多 10 亿元" } : { ok: true, fen: Number(fen) };
}

/** Formats 960000 fen as «9,600.00». */
export function formatYuan(fen: number): string {
  const digits = Math.abs(Math.trunc(fen)).toString().padStart(3, "0");
  const yuan = digits.slice(0, -2).replace(/\B(?=(\d{3})+(?!\d))/g, ",");
  return `${fen < 0 ? "-" : ""}${yuan}.${digits.slice(-2)}`;
}

// Input methods type full-width digits and signs (U+FF01 to U+FF5E), an ideographic full stop and a full-width yuan sign.
function halfWidth(text: string): string {
  return text
    .replace(/[\uff01-\uff5e]/g, (c) => String.fromCharCode(c.charCodeAt(0) - 0xfee0))
    .replace(/\u3002/g, ".")
    .replace(/\uffe5/g, "\u00a5");
}
