/** For how long after a touch requests count as caused by a person. */
const attendedFor = 60_000;

/** What only a person does. The pointer is no sign: the browser moves it by itself when the page below it changes. */
const signs = ["pointerdown", "keydown", "wheel", "touchmove"];

let touched = Date.now();

/** Records the time of each user input on the page. */
export function trackUserActivity(page: EventTarget): void {
  for (const sign of signs) {
    page.addEventListener(sign, touch, { capture: true, passive: true });
  }
}

function touch() {
  touched = Date.now();
}

/**
 * The header that marks background requests, such as polling and refetches. They do not extend the session, so an idle
 * user is signed out even while the page is open.
 */
export const unattendedHeader = "X-Gongzhi-Unattended";

/** Whether there has been no user input for a minute. */
export function isUnattended(): boolean {
  return Date.now() - touched > attendedFor;
}
