import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import type { ComponentProps } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import { changesOf } from "../../lib/form";
import { layoutOf } from "./layout";
import { sample } from "./sample";
import { PaperWidget } from "../launch/PaperWidget";

const layout = layoutOf({ ...sample, form: [{ name: "hukou", title: "户口簿", type: "file", most: 5 }] });

it("shows a paper's files by name, with a button for more", () => {
  const client = new QueryClient();
  client.setQueryData(keys.attachment("f1"), { id: "f1", name: "首页.jpg", type: "image/jpeg", size: 2048 });
  const props = { id: "f_hukou", value: ["f1"], schema: layout.schema.properties?.hukou } as unknown as ComponentProps<
    typeof PaperWidget
  >;
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <PaperWidget {...props} />
    </QueryClientProvider>,
  );
  for (const words of ["选择文件", "首页.jpg", "最多 5 个文件"]) {
    expect(html).toContain(words);
  }
});

it("notices that a correction has replaced a file", () => {
  const after = (id: string) =>
    changesOf(layout.schema, layout.ui, { hukou: ["f1"] }, { hukou: [id] }, String).map((c) => c.after);
  expect([after("f1"), after("f2")]).toEqual([[], ["1 份（已更换文件）"]]);
});
