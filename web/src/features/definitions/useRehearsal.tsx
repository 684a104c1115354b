// Before a draft is published, the server simulates every path through it (a rehearsal). This hook waits for that,
// since a large draft can take longer than one request.
import { Progress } from "antd";
import { useCallback, useEffect, useRef, useState } from "react";
import { ApiError } from "../../api/errors";
import { rehearse } from "./api";
import type { View } from "./types";

export function useRehearsal(kind: string) {
  const [progress, setProgress] = useState<{ done: number; total: number }>();
  const attempt = useRef<{ stopped: boolean }>(undefined);
  /** Gives up waiting. The server goes on, so a later attempt continues from there. */
  const stop = useCallback(() => {
    if (attempt.current) {
      attempt.current.stopped = true;
    }
  }, []);
  useEffect(() => stop, [stop]);

  /** Sends a request once the rehearsal has finished; nothing is sent after a stop. */
  const before = async (revision: number, send: () => Promise<View>): Promise<View | undefined> => {
    const mine = { stopped: false };
    attempt.current = mine;
    try {
      while (!mine.stopped) {
        const now = await rehearse(kind, revision); // waits for up to a second
        if (!now.finished) {
          setProgress(now);
        } else if (!mine.stopped) {
          try {
            return await send();
          } catch (error) {
            // Another server process may not have finished yet.
            if (!(error instanceof ApiError && error.code === "definition.rehearsing")) {
              throw error;
            }
          }
        }
      }
      return undefined;
    } finally {
      setProgress(undefined);
    }
  };

  const status = progress && (
    <div role="status">
      <p>
        正在预演：共 {progress.total} 条路径，已完成 {progress.done} 条。完成后自动提交，请勿离开本页。
      </p>
      <Progress aria-label="预演进度" percent={Math.floor((100 * progress.done) / progress.total)} />
    </div>
  );
  return { before, stop, status };
}
