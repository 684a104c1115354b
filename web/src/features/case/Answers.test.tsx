import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { Answers } from "./Answers";

it("lists the hearing of one unit only if it has objected", () => {
  const shown = (answer: string) => {
    const holder = { unit: "XW-01", unit_name: "梧桐里街道" };
    const task = {
      id: "t1",
      stage: "streets",
      title: "听取街道意见",
      sign: "consult",
      state: "done",
      options: [],
      holder,
      answer,
    };
    return renderToStaticMarkup(<Answers detail={{ tasks: [task] } as unknown as CaseDetail} />);
  };
  expect(shown("object")).toContain("不同意 1 家");
  expect(shown("agree")).toBe("");
});
