import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Attachment } from "../../api/types";
import { FiledFiles } from "./FiledFiles";

const file = (name: string, field?: string) => ({ id: name, name, by: "colleague", field }) as Attachment;

it("offers the filing's files that belong to no field and that the answer does not have yet", () => {
  const budget = file("预算.pdf");
  const filed = [file("方案.pdf"), budget, file("签名.pdf", "signatures")];
  const html = renderToStaticMarkup(<FiledFiles filed={filed} value={[budget]} onChange={() => {}} />);

  expect(html).toContain("选用文件 方案.pdf");
  expect(html).not.toMatch(/预算|签名/);
});
