import { describe, expect, it } from "vitest";

const sources = import.meta.glob<string>(["/src/**/*.{ts,tsx}", "!**/*.d.ts", "!**/*.test.*", "!/src/lib/base.ts"], {
  query: "?raw",
  import: "default",
  eager: true,
});

// What would leave the base path. A plain string that starts with /api/ is a route of the typed client, which adds the base itself.
const mistakes = [
  /\b(href|src|action)\s*[=:]\s*\{?\s*["'`]\//g,
  /\b(fetch|EventSource|open|assign|location\.replace|sendBeacon)\(\s*("[A-Z]+",\s*)?["'`]\//g,
  /\b(push|replace)State\([^()]*,\s*["'`]\//g,
  /(?<!(withBase|fullUrl)\(\s*)`\/(api|gs|gys)\//g,
  /location\.origin/g,
];

const found = (text: string) =>
  mistakes.flatMap((m) => [...text.matchAll(m)].map(({ index }) => text.slice(index, index + 60)));

describe("URLs of the console", () => {
  it("go through withBase or fullUrl", () => {
    expect(Object.keys(sources).length).toBeGreaterThan(100);
    expect(Object.entries(sources).flatMap(([file, text]) => found(text).map((place) => `${file}: ${place}`))).toEqual(
      [],
    );
  });

  it.each([
    '<a href="/gs/1">',
    "<img src={`/x`} />",
    'window.location.href = "/desk"',
    'request.open("POST", "/api/v1/attachments")',
    'history.replaceState(null, "", "/v")',
    "return `/api/v1/x.xlsx`",
    "window.location.origin + link",
  ])("%s is noticed", (text) => {
    expect(found(text)).not.toEqual([]);
  });
});
