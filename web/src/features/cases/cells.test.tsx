import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Case } from "../../api/types";
import { HolderCell, stepOf, TimeLeftCell, withOwnStep } from "./cells";

const late = {
  next_who: "南塘街道",
  next_day: "2027-03-01",
  card: "red",
  left: { text: "超期 2 日", tone: "red" },
} as Case;

it("shows another unit's delay without red", () => {
  const html = renderToStaticMarkup(<TimeLeftCell of={{ ...late, late: true, late_elsewhere: true }} />);
  expect(html).toContain("其他单位超期");
  expect(html).not.toContain("text-late");
});

it("is red only for a case that counts as late", () => {
  expect(renderToStaticMarkup(<TimeLeftCell of={{ ...late, late: true }} />)).toContain("text-late");
  expect(renderToStaticMarkup(<TimeLeftCell of={late} />)).not.toContain("text-late");
});

it("takes nothing of another unit's task into the reader's own step", () => {
  const shown = withOwnStep({ ...late, own: { next_title: "报送", next_who: "东湖街道" } });
  expect([shown.next_who, shown.card, shown.left, shown.next_day]).toEqual([
    "东湖街道",
    undefined,
    undefined,
    undefined,
  ]);
});

it("says that the end of a display is awaited", () => {
  const waitingFor = (what: string) => ({ segment: "街道审核", next_title: what, next_who: what }) as Case;
  expect(stepOf(waitingFor("公示届满"))).toBe("街道审核：等待公示届满");
  expect(renderToStaticMarkup(<HolderCell of={waitingFor("公示届满")} />)).toContain("等待公示届满");
  expect(stepOf(waitingFor("等待事项开始"))).toBe("街道审核：等待事项开始");
  expect(stepOf({ ...waitingFor("核查异议"), next_who: "东湖街道" })).toBe("街道审核：核查异议");
});
