import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, test } from "vitest";
import type { Schemas } from "../../api/types";
import { ByText, Reminders } from "./Reminders";

function render(more: Partial<Schemas["TextReminder"]>): string {
  const reminder = { offered: true, voters: 6, without_mobile: 3, texts: 2, text: "请参加表决", ...more };
  return renderToStaticMarkup(<ByText reminder={reminder} isSending={false} onSend={() => {}} />);
}

test("the organiser reads the text and whom it misses before sending", () => {
  const page = render({});
  expect(page).toContain("<button");
  expect(page).toContain("尚有 6 户未交票，将发送 2 条短信（同一号码只发一条）。其中 3 户仅有固定电话");
  expect(page).toContain("请参加表决");
});

test("there is no button without SMS, against a refusal, or for a second reminder", () => {
  expect(render({ offered: false, refusal: "未开通" })).toBe("");
  expect(render({ refusal: "无需提醒" })).not.toContain("<button");
  expect(render({ sent: { by: "郑八", at: "2026-09-21T02:00:00Z", texts: 2 } })).not.toContain("<button");
});

test("a reminder is printed without a second ballot paper", () => {
  const page = renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <Reminders number="XW-1" />
      </MemoryRouter>
    </QueryClientProvider>,
  );
  expect(page).toContain("/polls/XW-1/letters?silent=true&amp;alone=1");
});
