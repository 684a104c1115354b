// Builds task.html, the page that a message opens on a phone. It has the console's sign-in and answer forms in a fraction of the bytes: Preact
// stands in for React, native controls for antd, and a few lines for the router.
// It runs after the console's build, and adds to its folder.
import { fileURLToPath } from "node:url";
import { defineConfig, type Plugin } from "vite";
import { olderBrowsers } from "./scripts/olderBrowsers.ts";
import { olderStyles } from "./scripts/olderStyles.ts";
import { common, compressAll } from "./vite.config.ts";

const own = (name: string) => fileURLToPath(new URL(`./src/app/task/${name}`, import.meta.url));

// What the console loads on demand needs its libraries. Except for these modules, the page links to the console in their place.
const light = /\/(ReauthDialog|dingTalkCode|EditedForm|LinkedForm|Duplicates|Qr)$/;

const expected = /^(MODULE_LEVEL_DIRECTIVE|INEFFECTIVE_DYNAMIC_IMPORT)/;

function linkToConsole(): Plugin {
  return {
    name: "link-to-console",
    resolveDynamicImport: (source) => (typeof source === "string" && !light.test(source) ? own("InConsole.tsx") : null),
  };
}

export default defineConfig({
  plugins: [linkToConsole(), olderBrowsers(), compressAll({ brotli: true })],
  experimental: common.experimental,
  css: { postcss: { plugins: [olderStyles] } },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  resolve: {
    alias: [
      { find: /^antd$/, replacement: own("antd/index.ts") },
      { find: /^@ant-design\/icons$/, replacement: own("icons.tsx") },
      { find: /^\.\.\/launch\/FormFields$/, replacement: own("ShortFields.tsx") },
      { find: /^react-router$/, replacement: own("router.tsx") },
      { find: /^react(-dom)?$/, replacement: "preact/compat" },
      { find: /^react-dom\/client$/, replacement: "preact/compat/client" },
      { find: /^react\/jsx-runtime$/, replacement: "preact/jsx-runtime" },
    ],
  },
  build: {
    ...common.build,
    manifest: "manifest-task.json",
    // The libraries have directives for React's server components.
    rolldownOptions: {
      input: ["task.html"],
      // The first load is one script: a browser has six connections to a server, and more files would cost another round trip.
      output: { codeSplitting: { groups: [{ name: "task", tags: ["$initial"] }] } },
      onLog: (level, log, report) => (expected.test(`${log.code} ${log.message}`) ? undefined : report(level, log)),
    },
  },
});
