import type { Finding, FormData } from "../api/types";
import { parseDay } from "./dates";
import type { FieldSchema } from "./form";

/**
 * Runs a check on a form without the amounts and dates that could not be read, since the server would refuse the whole form for them.
 * Each gets a blocking finding in place of what the server says of the missing value.
 */
export async function checkReadable<T extends { findings: Finding[] }>(
  form: FormData,
  schema: FieldSchema,
  check: (form: FormData) => Promise<T>,
): Promise<T> {
  const unread: Finding[] = [];
  const readable = (value: unknown, of: FieldSchema | undefined, path: string[]): unknown => {
    if (Array.isArray(value)) {
      return value.map((item, i) => readable(item, of?.items, [...path, String(i)]));
    }
    if (typeof value === "object" && value !== null) {
      return Object.fromEntries(
        Object.entries(value).map(([key, v]) => [key, readable(v, of?.properties?.[key], [...path, key])]),
      );
    }
    if (typeof value === "string" && value && (of?.type === "integer" || (of?.format === "date" && !parseDay(value)))) {
      const message = `请先确认「${of.title ?? (of.format === "date" ? "日期" : "金额")}」`;
      unread.push({ level: "block", code: "input.unread", field: path.join("."), message });
      return undefined;
    }
    return value;
  };
  const result = await check(readable(form, schema, []) as FormData);
  return {
    ...result,
    findings: [...unread, ...result.findings.filter((f) => !unread.some((u) => u.field === f.field))],
  };
}
