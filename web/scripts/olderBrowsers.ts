// Vite rewrites only the syntax for older browsers. This plugin gives each page the functions that they lack, from core-js.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import coreJs from "core-js-compat";
import { build, type Plugin, type Rolldown } from "vite";

/** The console needs Chromium 86, but it shares its scripts with the residents' pages. */
export const oldest = { chrome: "78", firefox: "78" };

export const buildTarget = Object.entries(oldest).map(([browser, version]) => browser + version);

const unwanted = [
  // The browsers have these. For the sake of rare cases, core-js would replace them with slow or large versions.
  /^es\.array\.(push|slice|splice)$/,
  /^es\.(json\.(parse|stringify)|object\.freeze|regexp\.constructor|typed-array\.set)$/,
  /^web\.(url|url-search-params)$/,
  // These are newer than ES2024, and common names such as map and Uint8Array would bring them all.
  /^es\.(iterator|uint8-array)\./,
  // React would schedule its work with it.
  /^web\.immediate$/,
];

/** The name by which code uses an entry of core-js, in lower case: "findlast" for core-js/stable/array/find-last. */
function nameOf(entry: string): string {
  return basename(entry.replace(/\/constructor$/, "")).replaceAll("-", "");
}

/** The modules of core-js that the oldest browsers need for the standard functions whose names occur in some code. */
export function polyfillsFor(code: string): string[] {
  const words = new Set(code.toLowerCase().match(/\w{2,}/g));
  const stable = Object.keys(coreJs.entries).filter((entry) => entry.startsWith("core-js/stable/"));
  const groups = new Set(stable.map((entry) => entry.slice(0, entry.lastIndexOf("/"))));
  const modules = stable.filter((entry) => !groups.has(entry) && words.has(nameOf(entry)));
  return coreJs.compat({ targets: oldest, modules, exclude: unwanted }).list;
}

/** All the code that a page can load, that of the libraries too. */
function codeOf(entry: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): string {
  const chunks = new Set([entry]);
  for (const chunk of chunks) {
    for (const name of [...chunk.imports, ...chunk.dynamicImports]) {
      const imported = bundle[name];
      if (imported?.type === "chunk") {
        chunks.add(imported);
      }
    }
  }
  return [...chunks].map((chunk) => chunk.code).join("\n");
}

/** Builds one classic script from modules of core-js. */
async function scriptOf(modules: string[]): Promise<string> {
  const input = fileURLToPath(new URL("./polyfills.js", import.meta.url));
  const source = modules.map((name) => `import "core-js/modules/${name}.js";`).join("\n");
  const entry: Plugin = {
    name: "polyfills",
    resolveId: { filter: { id: /\/polyfills\.js$/ }, handler: (id) => id },
    load: { filter: { id: /\/polyfills\.js$/ }, handler: () => source },
  };
  const built = await build({
    configFile: false,
    logLevel: "warn",
    plugins: [entry],
    build: { write: false, target: "es2015", rolldownOptions: { input, output: { format: "iife" } } },
  });
  return (built as Rolldown.RolldownOutput).output[0].code;
}

/** Ends each page with checkBrowser.js, which loads the page's polyfills where they are needed. */
export function olderBrowsers(): Plugin {
  const check = readFileSync(new URL("./checkBrowser.js", import.meta.url), "utf8").replace(/^\s*\/\/.*\n/gm, "");
  return {
    name: "older-browsers",
    apply: "build",
    enforce: "post",
    async generateBundle(_, bundle) {
      const emit = (name: string, source: string) => this.getFileName(this.emitFile({ type: "asset", name, source }));
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== "chunk" || !chunk.isEntry) {
          continue;
        }
        const page = bundle[`${chunk.name}.html`];
        if (page?.type !== "asset") {
          this.error(`the entry ${chunk.name} has no page`);
        }
        const modules = polyfillsFor(codeOf(chunk, bundle));
        const polyfills = emit("polyfills.js", await scriptOf(modules));
        const script = `<script src="/${emit("checkBrowser.js", check)}" data-polyfills="${basename(polyfills)}"></script>`;
        page.source = String(page.source).replace("</body>", `${script}</body>`);
      }
    },
  };
}
