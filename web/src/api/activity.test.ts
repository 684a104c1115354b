import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { trackUserActivity, unattendedHeader } from "./activity";
import { api } from "./client";

const sent: (string | null)[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  sent.length = 0;
  vi.stubGlobal("fetch", async (request: Request) => {
    sent.push(request.headers.get(unattendedHeader));
    return Response.json({});
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test("a page that nobody touches says so", async () => {
  const page = new EventTarget();
  trackUserActivity(page);
  const ask = () => api.GET("/api/v1/tasks/counts", { baseUrl: "http://localhost", fetch: (r: Request) => fetch(r) });
  page.dispatchEvent(new Event("keydown"));
  await ask();
  vi.advanceTimersByTime(61_000);
  await ask();
  page.dispatchEvent(new Event("pointermove"));
  await ask();
  page.dispatchEvent(new Event("wheel"));
  await ask();
  expect(sent).toEqual([null, "yes", "yes", null]);
});
