import { useQueryClient } from "@tanstack/react-query";
import { useCallback, useEffect, useRef, useState } from "react";
import { api, dataAs, once } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { Draft, FormData } from "../../api/types";
import { changesByOthers } from "../../app/tabs";
import { baseOf } from "./unsavedForm";

interface Content {
  title: string;
  form: FormData;
  files: string[];
}

export type DraftState =
  | { is: "fresh" }
  | { is: "saving" }
  | { is: "saved"; at: Date }
  | { is: "failed"; why: string }
  /** Somebody, or this person in another window, saved a newer version. */
  | { is: "stale"; newer: Draft };

interface Options {
  onCreated: (id: string) => void;
  /** Called with the version that a save has replaced, also after the page has been left. */
  onSaved: (base: string) => void;
  /** The page starts with content that is not saved. */
  restored: boolean;
}

const delay = 2500;

/**
 * Saves a form as a draft a few seconds after the last change. Saves never overlap, and a newer version on the server is
 * never overwritten without asking.
 */
export function useDraft(
  kind: string,
  opened: Draft | undefined,
  content: Content,
  { onCreated, onSaved, restored }: Options,
) {
  const client = useQueryClient();
  const [state, setState] = useState<DraftState>(
    opened ? { is: "saved", at: new Date(opened.saved) } : { is: "fresh" },
  );
  const known = useRef(opened ? { id: opened.id, version: opened.version } : undefined);
  const text = JSON.stringify(content);
  const saved = useRef(restored ? "" : text);
  const latest = useRef(text);
  const busy = useRef<Promise<void>>(undefined);
  const here = useRef(true);
  latest.current = text;

  const write = useCallback(async () => {
    const now = latest.current;
    const body = JSON.parse(now) as Content;
    setState({ is: "saving" });
    try {
      const at = known.current;
      const draft = at
        ? await dataAs<Draft>(
            api.PUT("/api/v1/drafts/{id}", {
              params: { header: once(), path: { id: at.id } },
              body: { version: at.version, ...body },
            }),
          )
        : await dataAs<Draft>(api.POST("/api/v1/drafts", { params: { header: once() }, body: { kind, ...body } }));
      known.current = { id: draft.id, version: draft.version };
      saved.current = now;
      onSaved(baseOf(at));
      setState({ is: "saved", at: new Date(draft.saved) });
      client.invalidateQueries({ queryKey: keys.drafts, exact: true });
      if (!at && here.current) {
        onCreated(draft.id);
      }
    } catch (error) {
      if (error instanceof ApiError && error.code === "draft.stale" && known.current) {
        const newer = await dataAs<Draft>(
          api.GET("/api/v1/drafts/{id}", { params: { path: { id: known.current.id } } }),
        ).catch(() => undefined);
        setState(newer ? { is: "stale", newer } : { is: "failed", why: errorMessage(error) });
      } else {
        setState({ is: "failed", why: errorMessage(error) });
      }
    }
  }, [client, kind, onCreated, onSaved]);

  const save = useCallback(async () => {
    await busy.current;
    if (latest.current !== saved.current) {
      busy.current = write();
      await busy.current;
      busy.current = undefined;
    }
  }, [write]);

  // Whoever goes to another page at once loses nothing of what he typed last, and is not led back when the draft is there.
  const last = useRef(save);
  last.current = save;
  useEffect(() => {
    here.current = true;
    const before = changesByOthers();
    return () => {
      here.current = false;
      if (changesByOthers() === before) {
        void last.current();
      }
    };
  }, []);

  const stale = state.is === "stale";
  useEffect(() => {
    if (text === saved.current || stale) {
      return;
    }
    const timer = window.setTimeout(() => void save(), delay);
    return () => window.clearTimeout(timer);
  }, [text, stale, save]);

  useEffect(() => {
    const warn = (e: BeforeUnloadEvent) => {
      if (latest.current !== saved.current) {
        void save();
        e.preventDefault();
      }
    };
    window.addEventListener("beforeunload", warn);
    return () => window.removeEventListener("beforeunload", warn);
  }, [save]);

  /** Ends a conflict: the newer version is taken over by the page, or overwritten with what the page holds. */
  const resolve = (keepMine: boolean) => {
    if (state.is !== "stale") {
      return undefined;
    }
    const { newer } = state;
    known.current = { id: newer.id, version: newer.version };
    saved.current = keepMine ? "" : JSON.stringify({ title: newer.title, form: newer.form, files: newer.files });
    setState({ is: "saved", at: new Date(newer.saved) });
    if (keepMine) {
      void save();
      return undefined;
    }
    return newer;
  };
  return {
    state,
    save,
    resolve,
    id: () => known.current?.id,
    base: baseOf(known.current),
    unsaved: text !== saved.current,
  };
}
