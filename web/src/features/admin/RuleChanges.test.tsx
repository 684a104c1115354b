import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { RuleHistory } from "./RuleChanges";

type Rules = Parameters<typeof RuleHistory>[0]["rules"];

test("the first change of the rules can be undone", () => {
  const html = (versions: unknown[]) =>
    renderToStaticMarkup(
      <RuleHistory rules={{ version: versions.length, versions } as Rules} locked={false} onEdit={() => undefined} />,
    );
  expect(html([])).not.toContain("恢复初始规则");
  expect(html([{ version: 1, at: "2026-03-02T02:00:00Z", changes: [] }])).toContain("恢复初始规则");
});
