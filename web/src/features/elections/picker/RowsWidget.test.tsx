import { Children, isValidElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import type { FormWidgetProps } from "../../../app/feature";
import RowsWidget from "./RowsWidget";

type OnPaste = (event: unknown) => void;

function pasteHandlers(node: ReactNode): OnPaste[] {
  return Children.toArray(node).flatMap((child) => {
    if (!isValidElement<{ onPaste?: OnPaste; children?: ReactNode }>(child)) {
      return [];
    }
    return child.props.onPaste ? [child.props.onPaste] : pasteHandlers(child.props.children);
  });
}

/** Pastes a text into the first of three rows. */
function paste(text: string) {
  const onChange = vi.fn();
  const preventDefault = vi.fn();
  const schema = { items: { properties: { for: { type: "integer", title: "赞成" } } } };
  const props = { id: "f", name: "votes", schema, value: [{}, {}, {}], onChange, form: {}, rowErrors: new Map() };
  let isPasted = false;

  function Form() {
    const table = RowsWidget({ ...props, findings: [] } as unknown as FormWidgetProps);
    if (!isPasted) {
      isPasted = true;
      pasteHandlers(table)[0]?.({ preventDefault, clipboardData: { getData: () => text } });
    }
    return table;
  }
  return { page: renderToStaticMarkup(<Form />), onChange, preventDefault };
}

it.each([
  ["\n\n\n34\n", "粘贴内容共 4 行，自当前单元格起仅有 3 行"],
  ["20\n1.5", "第 2 行“1.5”不是整数"],
])("takes nothing of the column %j, and says why", (text, why) => {
  const { page, onChange, preventDefault } = paste(text);
  expect(preventDefault).toHaveBeenCalled();
  expect(onChange).not.toHaveBeenCalled();
  expect(page).toContain(why);
});

it("spreads a column that fits, and leaves one line to the browser", () => {
  expect(paste("1\n2\n").onChange).toHaveBeenCalledWith([{ for: 1 }, { for: 2 }, {}]);
  expect(paste("34\n").preventDefault).not.toHaveBeenCalled();
});

it("marks the cell that another record completes, and says so above the table", () => {
  const props = {
    name: "particulars",
    option: "people",
    schema: { items: { properties: { name: { type: "string", readOnly: true }, card: { type: "string" } } } },
    form: { people: ["甲", "乙"] },
    rowErrors: new Map(),
    findings: [{ level: "ok", code: "form.known", field: "particulars.1.card", message: "取自党组织选举" }],
  };
  const page = renderToStaticMarkup(<RowsWidget {...(props as unknown as FormWidgetProps)} />);

  const [above, first, second] = page.split("<tbody>");
  expect(above).toContain("无需填写");
  expect(first).not.toContain("取自");
  expect(second).toContain('placeholder="取自党组织选举"');
});
