import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import type { CaseDetail } from "../../api/types";
import { CaseSummary } from "./CaseSummary";

vi.mock("../../components/useUnitName", () => ({ useUnitName: () => (code: string) => code }));

const detail = (form: Record<string, string>) =>
  ({
    case: { title: "燃气安全宣传" },
    filing: {
      form,
      schema: { properties: { content: { title: "社区做什么" }, reason: { title: "理由" } } },
      ui: { brief: ["content"], stressed: ["reason"] },
    },
  }) as unknown as CaseDetail;

test("a stressed field is shown only when it is filled in", () => {
  const { rerender } = render(<CaseSummary detail={detail({ content: "发传单" })} />);
  expect(screen.queryByText("理由")).toBeNull();
  rerender(<CaseSummary detail={detail({ content: "发传单", reason: "执法由本局负责" })} />);
  expect(screen.queryByText("执法由本局负责")).not.toBeNull();
});
