// Plays every second spec in one process. They share Chromium and a page of the console, whose scripts are then compiled once.
import { readdirSync } from "node:fs";
import { describe } from "node:test";
import { browser } from "./browser.mjs";

/** The files of the specs that a list such as "poll party" names. */
function filesOf(list = "") {
  return (list.match(/\S+/g) ?? []).map((name) => `${name}.spec.mjs`);
}

/**
 * Plays the specs at even (0) or odd (1) places of the list. The list has those that SPECS names, or else all,
 * in the order of the alphabet.
 */
export function lane(place) {
  const named = filesOf(process.env.SPECS);
  const all = readdirSync(new URL(".", import.meta.url)).filter((name) => name.endsWith(".spec.mjs"));
  const specs = named.length > 0 ? named : all.sort();
  for (const spec of specs.filter((_, i) => i % 2 === place)) {
    browser(); // outside the spec, so that it stays open for the next one
    describe(spec, () => import(`./${spec}`));
  }
}
