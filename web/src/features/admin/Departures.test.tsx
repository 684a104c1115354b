import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { StaffReport } from "../../api/types";
import { Departures, endingFields } from "./Departures";

const departures = [{ id: "a", work: ["发起的 N-1「加装电梯」"] }, { id: "b" }, { id: "c", stays: true }];
const report = { departures } as StaffReport;

it("ends only the ticked posts", () => {
  expect(endingFields(report, []).end_departures).toBe("false");
  expect(endingFields(report, ["b"])).toEqual({ end_departures: "true", keep_departures: "a" });
});

it("names the running work, and ticks each line by itself", () => {
  const html = renderToStaticMarkup(<Departures report={report} ends={["b"]} onEnds={() => undefined} />);
  expect(html).toContain("在办事项：发起的 N-1「加装电梯」");
  expect(html.match(/checked=""/g)).toHaveLength(1);
});
