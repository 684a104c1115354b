import { useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "react-router";
import { api, data, replacingSession } from "../../api/client";
import { keys } from "../../api/keys";
import type { FormData } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { type Day, dayOf } from "../../lib/dates";
import { notifyOtherTabs } from "../tabs";
import { type Note, noteKey } from "./note";

export interface Entry {
  login: string;
  to: string;
  note?: Note;
  /** The values with which the form at `to` begins. */
  form?: (today: Day) => FormData;
}

/** Signs in as a person of the fictional district without a password, and opens a page. */
export function useEnter() {
  const client = useQueryClient();
  const navigate = useNavigate();
  return useButtonMutation({
    mutationFn: ({ login }: Entry) =>
      replacingSession(() => data(api.POST("/api/v1/demo/session", { body: { login } }))),
    onSuccess: async (me, { to, note, form }) => {
      // A jump of the clock reloads the session. Its late answer would bring the former person back.
      await client.cancelQueries({ queryKey: keys.me });

      const session = client.getQueryCache().find({ queryKey: keys.me });
      client.removeQueries({ predicate: (query) => query !== session });
      client.setQueryData(keys.me, me);
      client.setQueryData(noteKey, note);
      notifyOtherTabs();
      navigate(to, { replace: true, state: form && { referred: form(dayOf(me.now)) } });
    },
  });
}
