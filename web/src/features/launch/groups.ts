import type { ProcedureCard } from "../../api/types";

type Card = Pick<ProcedureCard, "kind" | "name" | "summary">;

const daily = "日常事务";

/** The groups of the built-in procedures, the most frequent first. All others, such as a district's own, are daily work. */
const builtIn: [string, string[]][] = [
  ["准入和清单", ["admission", "refusal", "revision"]],
  ["居民表决", ["consent", "convention"]],
  [
    "购买服务",
    [
      "small-purchase",
      "purchase",
      "grant",
      "grant-project",
      "purchase-inquiry",
      "purchase-challenge",
      "purchase-complaint",
    ],
  ],
  [
    "换届和任免",
    [
      "election-programme",
      "election",
      "party",
      "by-election",
      "departure",
      "recall",
      "election-complaint",
      "election-void",
      "election-postponement",
    ],
  ],
];

/** Sorts procedures into their groups and keeps those in which every word of a search occurs. Empty groups are left out. */
export function grouped<C extends Card>(cards: C[], search: string): { title: string; cards: C[] }[] {
  const words = search.toLowerCase().split(/\s+/);
  const all = [
    { title: daily, cards: cards.filter((c) => !builtIn.some(([, kinds]) => kinds.includes(c.kind))) },
    ...builtIn.map(([title, kinds]) => ({
      title,
      cards: kinds.flatMap((kind) => cards.filter((c) => c.kind === kind)),
    })),
  ];
  return all
    .map(({ title, cards: own }) => ({
      title,
      cards: own.filter((c) => words.every((word) => `${title} ${c.name} ${c.summary}`.toLowerCase().includes(word))),
    }))
    .filter((group) => group.cards.length > 0);
}

/** The procedures of the newest cases, each once, at most four. */
export function recent<C extends Card>(cards: C[], newestFirst: { kind: string }[]): C[] {
  return [...new Set(newestFirst.map((c) => c.kind))]
    .flatMap((kind) => cards.filter((c) => c.kind === kind))
    .slice(0, 4);
}
