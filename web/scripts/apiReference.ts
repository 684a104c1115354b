// The API reference at /api/docs is Swagger UI. Its files are copied as its makers built them, so they cost the build
// no time and share nothing with the console. The package depends on Scarf, which reports installations;
// scarfSettings in package.json switches that off.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Plugin } from "vite";

const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
const readViewer = (name: string) => read(`../node_modules/swagger-ui-dist/${name}`);

/** Adds reference.html to the build, with the files that it names in double braces. */
export function apiReference(): Plugin {
  return {
    name: "api-reference",
    apply: "build",
    enforce: "post",
    generateBundle() {
      const emit = (name: string, source: string) => this.getFileName(this.emitFile({ type: "asset", name, source }));
      const imported = "referenceDocument.js";
      const hashedImport = basename(emit(imported, read(`./${imported}`)));
      const files = {
        "swagger-ui.css": readViewer("swagger-ui.css"),
        "swagger-ui-bundle.js": readViewer("swagger-ui-bundle.js"),
        "swagger-ui-licences.txt": ["NOTICE", "LICENSE", "swagger-ui-bundle.js.LICENSE.txt"].map(readViewer).join("\n"),
        "startReference.js": read("./startReference.js").replace(imported, hashedImport),
      };

      let page = read("../reference.html");
      for (const [name, source] of Object.entries(files)) {
        page = page.replace(`{{${name}}}`, `/${emit(name, source)}`);
      }
      this.emitFile({ type: "asset", fileName: "reference.html", source: page });
    },
  };
}
