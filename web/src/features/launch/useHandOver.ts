import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { useNavigate } from "react-router";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { type Preparation, refOf } from "../../api/preparations";
import type { FormData } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import type { useDraft } from "./useDraft";

/**
 * Sends an application that an assistant has drafted to the post that will submit it, replacing any earlier version.
 */
export function useHandOver(kind: string, files: string[], draft: ReturnType<typeof useDraft>, earlier?: Preparation) {
  const navigate = useNavigate();
  const client = useQueryClient();
  const { message } = App.useApp();
  const { header } = useIdempotencyKey();
  return useMutation({
    mutationFn: async (form: FormData) => {
      await draft.save();
      const body = { kind, form, files, draft: draft.id(), replaces: earlier && refOf(earlier) };
      return data(api.POST("/api/v1/preparations", { params: { header: header(body) }, body }));
    },
    onSuccess: (p) => {
      client.invalidateQueries({ queryKey: keys.drafts, exact: true });
      message.success(`已交${p.role_name}签发，对方可在工作台查看`);
      navigate("/desk", { replace: true });
    },
  });
}
