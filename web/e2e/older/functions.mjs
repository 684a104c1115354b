// Says which functions of JavaScript and the DOM a browser has, according to MDN's compatibility data.
import { createRequire } from "node:module";

const data = createRequire(import.meta.url)("@mdn/browser-compat-data");

function firstVersion(feature, browser) {
  const statements = [feature.__compat?.support[browser] ?? []].flat();
  const standard = statements.filter((s) => !s.flags && !s.prefix && !s.alternative_name);
  const versions = standard.map((s) => Number.parseFloat(String(s.version_added).replace("≤", "")));
  return Math.min(...versions.filter(Number.isFinite));
}

/** Lists every global and each of its members, with the first version of the browser that has it. */
export function functionsOf(browser) {
  const found = [];
  for (const globals of [data.javascript.builtins, data.api]) {
    const isDom = globals === data.api;
    for (const [owner, feature] of Object.entries(globals)) {
      found.push({ owner: "window", name: owner, isDom, isStatic: true, since: firstVersion(feature, browser) });
      for (const [key, member] of Object.entries(feature)) {
        const name = key.replace(/_static$/, "");
        if (/^[a-z][A-Za-z0-9]*$/.test(name)) {
          found.push({ owner, name, isDom, isStatic: name !== key, since: firstVersion(member, browser) });
        }
      }
    }
  }
  return found;
}

function remove(functions) {
  for (const { owner, name, isDom, isStatic } of functions) {
    const holder = owner === "Window" ? window : window[owner];
    Reflect.deleteProperty(holder ?? {}, name);
    if (!isDom || !isStatic) {
      Reflect.deleteProperty(holder?.prototype ?? {}, name);
    }
  }
}

/** A script that removes from a page what came after a version of Chromium. */
export function removingNewerThan(version) {
  const newer = functionsOf("chrome").filter(({ since }) => since > version && Number.isFinite(since));
  return `(${remove})(${JSON.stringify(newer.reverse())})`; // members before their owners
}
