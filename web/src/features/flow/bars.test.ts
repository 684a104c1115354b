import { describe, expect, it } from "vitest";
import type { Deadline } from "../../api/types";
import { barsOf } from "./bars";

describe("the time of a case", () => {
  const at = (day: number) => new Date(Date.UTC(2026, 8, 1 + day)).toISOString();

  it("shows pauses, and what is over the legal end", () => {
    const deadline = { anchor: at(0), due: at(8), day: "2026-09-08", pauses: [{ from: at(2), to: at(3) }] };
    const clocks = [
      { title: "审查", state: "running", deadline },
      { title: "审查", state: "stopped", stopped: at(1), deadline },
    ] as Deadline[];
    expect(barsOf(clocks, Date.parse(at(10)))).toMatchObject({
      today: "100%",
      bars: [
        { allowed: { width: "80%" }, over: { left: "80%", width: "20%" }, pauses: [{ left: "20%", width: "10%" }] },
      ],
    });
  });
});
