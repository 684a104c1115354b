import type { Elector } from "../../../api/types";

/** The label of each ground of eligibility to vote in a community. */
export const kindLabels: Record<Elector["kind"], string> = {
  local: "本地户籍",
  resident: "非户籍常住",
  worker: "社区工作者",
};
