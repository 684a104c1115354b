import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { VotingDay } from "./VotingDay";

it("names the day of a later ballot instead of the days since the first", () => {
  const render = (day: string, next_day?: string) => {
    const turnout = { day, voters: 100, stations: 1, issued: 0, returned: 0, counted: 0 };
    return renderToStaticMarkup(<VotingDay of={{ day: "2027-05-16", left: -7, next_day, turnout }} />);
  };
  expect(render("2027-05-16")).toContain("已过 7 天");
  expect(render("2027-05-23")).toMatch(/5月23日.*再次投票/);
  expect(render("2027-05-16", "2027-05-30")).toMatch(/5月30日.*再次投票/);
});
