const firstPause = 1_000;
const longestPause = 60_000;

/** readyState of a stream that the browser does not open again by itself. */
const closed = 2;

/** What the owner of a stream is told. */
interface Ears {
  /** It is open; again: after a time without one, in which something may have changed. */
  up(again: boolean): void;
  down(): void;
}

/**
 * Keeps a stream open until the returned function is called. A browser opens it again by itself after a broken line, but not after an
 * answer such as 502, 503 or 429: then this does, after a pause that grows, and is never quite the same for all who wait for a server.
 */
export function keepOpen(open: () => EventSource, ears: Ears, random = Math.random): () => void {
  let source: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let pause = firstPause;
  let lost = false;

  const connect = () => {
    source = open();
    source.onopen = () => {
      pause = firstPause;
      ears.up(lost);
      lost = false;
    };
    source.onerror = () => {
      lost = true;
      ears.down();
      if (source.readyState === closed) {
        clearTimeout(timer);
        timer = setTimeout(connect, pause * (0.5 + random() / 2));
        pause = Math.min(2 * pause, longestPause);
      }
    };
  };
  connect();
  return () => {
    clearTimeout(timer);
    source.close();
  };
}

/**
 * Runs something only while the page is seen. Without HTTP/2 a browser has six connections to a site for all its tabs, and a stream in
 * each would leave none.
 */
export function whileSeen(page: Document, start: (again: boolean) => () => void): () => void {
  let end = page.hidden ? undefined : start(false);
  const follow = () => {
    end?.();
    end = page.hidden ? undefined : start(true);
  };
  page.addEventListener("visibilitychange", follow);
  return () => {
    page.removeEventListener("visibilitychange", follow);
    end?.();
  };
}
