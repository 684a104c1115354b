import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Irregularities } from "./Irregularities";

const doubt = { task: "1", title: "开标", code: "purchase.small_code", message: "未填写信用代码" };
const irregular = { task: "2", title: "签订合同", code: "early", message: "服务先于签约开始", irregular: true };

test("lists the irregularities of a case, and no other doubts", () => {
  const page = renderToStaticMarkup(<Irregularities detail={{ warnings: [doubt, irregular] }} />);
  expect(page).toMatch(/不合规情形 1 项.*签订合同：服务先于签约开始/);
  expect(renderToStaticMarkup(<Irregularities detail={{ warnings: [doubt] }} />)).toBe("");
});
