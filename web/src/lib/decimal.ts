// Numbers with decimal places. Their value is an integer of the last place, as money is in fen.
// The residents' pages use this file, so it keeps to what Chromium 78 knows.

export type ParsedDecimal = { ok: true; value: number } | { ok: false; message: string };

const fold = (text: string) => text.normalize("NFKC").replace(/。/g, ".").trim();

/** Digits that are grouped in threes or not at all, and decimals. */
const plain = /^([1-9]\d{0,2}(?:,\d{3})+|\d*)(?:\.(\d*))?$/;

/** Other spellings of a unit, after folding: ㎡ and m² become m2. */
const spellings = new Map([["平方米", ["m2", "平米", "平"]]]);

/** Reads a number as people type it: 86.5, ８６．５０, 1,200 平方米. It never rounds. */
export function parseDecimal(typed: string, places: number, unit = ""): ParsedDecimal {
  const text = fold(typed);
  const ending = [fold(unit), ...(spellings.get(unit) ?? [])].find(
    (u) => u && text.toLowerCase().endsWith(u.toLowerCase()),
  );
  const number = text.slice(0, text.length - (ending?.length ?? 0)).trim();
  const match = /\d/.test(number) ? plain.exec(number) : null;
  if (!match) {
    const example = places > 0 ? "，小数点用“.”，如 86.5" : "";
    return {
      ok: false,
      message: /^[-−]\d/.test(number) ? "不得为负数" : `请仅填写数字${unit && `，单位为${unit}`}${example}`,
    };
  }
  const decimals = (match[2] ?? "").replace(/0+$/, "");
  if (decimals.length > places) {
    return {
      ok: false,
      message: places > 0 ? `最多 ${places} 位小数，已输入 ${decimals.length} 位` : "请填写整数",
    };
  }
  const value = Number((match[1] ?? "").replace(/,/g, "") + decimals.padEnd(places, "0"));
  return Number.isSafeInteger(value) ? { ok: true, value } : { ok: false, message: "数值过大" };
}

/** What a field takes. min and max are integers of the last decimal place. */
export interface DecimalRule {
  places: number;
  unit?: string;
  min?: number;
  max?: number;
}

/** Reads a number as parseDecimal does, and refuses one that is out of bounds. */
export function parseDecimalWithin(typed: string, { places, unit, min, max }: DecimalRule): ParsedDecimal {
  const parsed = parseDecimal(typed, places, unit);
  if (parsed.ok && min !== undefined && parsed.value < min) {
    return { ok: false, message: `不能小于 ${formatDecimal(min, places)}` };
  }
  if (parsed.ok && max !== undefined && parsed.value > max) {
    return { ok: false, message: `不能大于 ${formatDecimal(max, places)}` };
  }
  return parsed;
}

/** 8650 with two places is 86.50. */
export function formatDecimal(value: number, places = 0): string {
  const digits = String(Math.abs(value)).padStart(places + 1, "0");
  return (value < 0 ? "-" : "") + (places > 0 ? `${digits.slice(0, -places)}.${digits.slice(-places)}` : digits);
}
