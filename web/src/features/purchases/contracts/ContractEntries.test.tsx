import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Contract } from "../../../api/types";
import { ContractEntries } from "./ContractEntries";

it("offers 登记退票 only on a payment whose return the reader may report", () => {
  const rows = [{ id: "contract.c.3", may_return: true }, { id: "" }, undefined];
  const lines = rows.map((returnable, i) => ({ seq: 3 - i, at: "2026-09-21T09:00:00+08:00", moves: [], returnable }));
  const contract = { id: "c", accounts: [], lines } as unknown as Contract;
  const page = renderToStaticMarkup(<ContractEntries of={contract} onDo={() => {}} />);
  expect(page.match(/登记退票/g)).toHaveLength(1);
});
