import { describe, expect, it } from "vitest";

/** Source text by path below src. */
type Sources = Record<string, string>;

const globbed = import.meta.glob<string>(["/src/**/*.{ts,tsx}", "!**/*.d.ts"], {
  query: "?raw",
  import: "default",
  eager: true,
});
const sources: Sources = Object.fromEntries(
  Object.entries(globbed).map(([path, text]) => [path.slice("/src/".length), text]),
);

const list = "app/features.ts";

/** Every relative import, static or dynamic, as a pair of paths below src. */
function importsOf(files: Sources): [from: string, to: string][] {
  return Object.entries(files).flatMap(([from, text]) =>
    [...text.matchAll(/\b(?:from|import)\s*\(?\s*["'](\.[^"']*)["']/g)].map(([, path = ""]): [string, string] => [
      from,
      new URL(path, `file:///${from}`).pathname.slice(1),
    ]),
  );
}

const folderOf = (path: string) => path.match(/^features\/([^/]+)/)?.[1];

/** The broken import rules. A feature is a folder below features/ with an index.ts; the other folders there are core pages. */
function violations(files: Sources): string[] {
  const isFeature = (folder?: string) => `features/${folder}/index.ts` in files;
  const found: string[] = [];
  const uses = new Map<string, Set<string>>();
  for (const [from, to] of importsOf(files)) {
    const [source, target] = [folderOf(from), folderOf(to)];
    if (!target || source === target) {
      continue;
    }
    if (isFeature(source)) {
      found.push(`${from} imports ${to}: move what they share to components or lib`);
    } else if (isFeature(target)) {
      if (from !== list || to !== `features/${target}`) {
        found.push(`${from} imports ${to}: only ${list} imports a feature, and only its index`);
      }
    } else if (source) {
      uses.set(source, (uses.get(source) ?? new Set<string>()).add(target));
    } else if (!from.startsWith("app/")) {
      found.push(`${from} imports ${to}: shared code imports no page`);
    }
  }
  for (const [folder, direct] of uses) {
    const reached = new Set(direct);
    for (const next of reached) {
      for (const further of uses.get(next) ?? []) {
        reached.add(further);
      }
    }
    if (reached.has(folder)) {
      found.push(`features/${folder} is in an import cycle`);
    }
  }
  return found;
}

describe("imports between folders", () => {
  it("follow the rules", () => {
    expect(violations(sources)).toEqual([]);
  });

  it("list every feature", () => {
    const indexes = Object.keys(sources).filter((path) => /^features\/[^/]+\/index\.ts$/.test(path));
    const listed = importsOf(sources).flatMap(([from, to]) => (from === list && folderOf(to) ? `${to}/index.ts` : []));
    expect(listed).not.toEqual([]);
    expect(listed.sort()).toEqual(indexes.sort());
  });

  const planted = { ...sources, "features/one/index.ts": "", "features/two/index.ts": "" };
  it.each([
    ["features/case/X.tsx", 'import { X } from "../one/X";', "only app/features.ts imports a feature"],
    ["features/case/X.tsx", 'import { one } from "../one";', "only app/features.ts imports a feature"],
    ["app/x.ts", 'const page = () => import("../features/one/Page");', "only app/features.ts imports a feature"],
    [list, 'export { X } from "../features/one/X";', "only its index"],
    ["features/one/deep/X.tsx", 'import type { X } from "../../two";', "move what they share"],
    ["features/one/X.tsx", 'import "../case/case.css";', "move what they share"],
    ["lib/x.ts", 'import { X } from "../features/case/api";', "shared code imports no page"],
    ["features/act/X.tsx", 'import { X } from "../case/api";', "features/act is in an import cycle"],
    ["features/ops/X.tsx", 'import { X } from "../cases/CasesPage";', "features/ops is in an import cycle"],
  ])("refuse %s with %s", (path, text, message) => {
    expect(violations({ ...planted, [path]: text }).join("\n")).toContain(message);
  });
});
