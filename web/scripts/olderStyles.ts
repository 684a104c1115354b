// Rewrites the declarations that the oldest browsers lack and that Vite does not rewrite for them.
import { type Declaration, list, type Plugin } from "postcss";

// The console is read from left to right. For the browsers that we build for, each of these would become several rules otherwise.
const sides: [RegExp, string][] = [
  [/^(margin|padding|border)-inline-start/, "$1-left"],
  [/^(margin|padding|border)-inline-end/, "$1-right"],
  [/^inset-inline-start$/, "left"],
  [/^inset-inline-end$/, "right"],
  [/^inset-block-start$/, "top"],
  [/^inset-block-end$/, "bottom"],
  [/^border-start-start-radius$/, "border-top-left-radius"],
  [/^border-start-end-radius$/, "border-top-right-radius"],
  [/^border-end-start-radius$/, "border-bottom-left-radius"],
  [/^border-end-end-radius$/, "border-bottom-right-radius"],
];

// Chromium has these from version 87. Vite leaves them as they are if their value has a variable.
const shorthands: Record<string, string[]> = {
  inset: ["top", "right", "bottom", "left"],
  "inset-block": ["top", "bottom"],
  "inset-inline": ["left", "right"],
  "margin-block": ["margin-top", "margin-bottom"],
  "margin-inline": ["margin-left", "margin-right"],
  "padding-block": ["padding-top", "padding-bottom"],
  "padding-inline": ["padding-left", "padding-right"],
};

const alignment = /^(align|justify)-(content|items|self)$/;

function rewrite(declaration: Declaration) {
  for (const [logical, side] of sides) {
    declaration.prop = declaration.prop.replace(logical, side);
  }
  // Before version 93, Chromium knows start and end only in a grid. The longer names work in a flex box too.
  if (alignment.test(declaration.prop)) {
    declaration.value = declaration.value.replace(/^(start|end)$/, "flex-$1");
  }
  const longhands = shorthands[declaration.prop];
  if (longhands) {
    const values = list.space(declaration.value);
    for (const [i, prop] of longhands.entries()) {
      declaration.cloneBefore({ prop, value: values[i] ?? values[i - 2] ?? values[0] });
    }
    declaration.remove();
  }
}

export const olderStyles: Plugin = {
  postcssPlugin: "older-styles",
  Once(root) {
    root.walkDecls(rewrite);
  },
};
