// Plays every second spec in one process. They share Chromium and a page of the console, whose scripts are then compiled once.
import { readdirSync } from "node:fs";
import { describe } from "node:test";
import { browser } from "./browser.mjs";

// CORE=1 leaves these out, to keep CI under half an hour. `make browser` plays all.
const extended = ["batch", "connections", "consent", "convention", "correct", "departure", "gateway", "menu", "midterm", "official-day", "paper", "party", "reach", "reports", "republish", "systems", "votes", "workplace"];

/** Plays the specs at even (0) or odd (1) places of the alphabet. */
export function lane(place) {
  browser();
  const wanted = (name) => name.endsWith(".spec.mjs") && !(process.env.CORE && extended.includes(name.split(".")[0]));
  const specs = readdirSync(new URL(".", import.meta.url)).filter(wanted);
  for (const spec of specs.sort().filter((_, i) => i % 2 === place)) {
    describe(spec, () => import(`./${spec}`));
  }
}
