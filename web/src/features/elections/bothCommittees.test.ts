import { expect, it } from "vitest";
import {
  averageAge,
  type CommunityRow,
  describeCross,
  describeOpen,
  describeShare,
  isUnknown,
  rowsByCommunity,
} from "./bothCommittees";

it("has a row for a community that has elected only one of its committees", () => {
  const party = (community: string) => ({ community, community_name: community }) as NonNullable<CommunityRow["party"]>;
  const residents = { community: "0101", community_name: "0101" } as NonNullable<CommunityRow["residents"]>;

  const rows = rowsByCommunity({ items: [residents], parties: [party("0102"), party("0101")] });

  expect(rows.map((row) => [row.community, Boolean(row.party), Boolean(row.residents)])).toEqual([
    ["0101", true, true],
    ["0102", true, false],
  ]);
});

it("says of how many people an average age is", () => {
  expect(averageAge({ age_sum: 99, age_known: 2, people: 2 })).toBe("49.5");
  expect(averageAge({ age_sum: 99, age_known: 2, people: 5 })).toBe("49.5（按 2 人计）");
  expect(averageAge({ age_sum: 0, age_known: 0, people: 5 })).toBeUndefined();
});

it("counts a share against all members, also those who are unknown", () => {
  expect(describeShare({ n: 3, of: 5, open: 0 })).toBe("占 5 人的 60.00%");
  expect(describeShare({ n: 3, of: 5, open: 2 })).toBe("至少占 5 人的 60.00%");
  expect(describeShare({ n: 0, of: 5, open: 5 })).toBe("");
});

it("shows no 0 for what is unknown of everybody", () => {
  expect(isUnknown({ n: 0, of: 5, open: 5 })).toBe(true);
  expect(describeOpen({ n: 0, of: 5, open: 5 })).toBe("5 人未确认");
  expect(describeCross({ cross: 0, people: 5, cross_open: 5 })).toBe("5 人未确认");
});

it("shows the number found, as the export does, once the fact is known of somebody", () => {
  expect(isUnknown({ n: 0, of: 5, open: 3 })).toBe(false);
  expect(isUnknown({ n: 0, of: 0, open: 0 })).toBe(false);
  expect(describeOpen({ n: 0, of: 5, open: 3 })).toBe("另有 3 人未确认");
  expect(describeCross({ cross: 0, people: 5, cross_open: 3 })).toBe("0（3 人未确认）");
  expect(describeCross({ cross: 2, people: 5, cross_open: 3 })).toBe("2（3 人未确认）");
  expect(describeCross({ cross: 0, people: 5, cross_open: 0 })).toBe("0");
});
