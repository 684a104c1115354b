import { type ComponentProps, useState } from "react";
import type { Board } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { type ObjectionInput, ObjectionList } from "../../components/ObjectionList";
import { answerObjection, object, useObjections, usePollWrite } from "./api";

type About = "roll" | "result";
type Worded = "title" | "empty" | "hint" | "results" | "answerHint" | "lineHint";

const words: Record<About, Pick<ComponentProps<typeof ObjectionList>, Worded>> = {
  roll: {
    title: "清册异议",
    empty: "暂无清册异议",
    hint: "公示期间收到的异议，登记后在此列出；全部答复后方可确定清册。清册确定后收到的，请在「结果异议」页签登记。",
    answerHint: "异议人凭查询码可查看答复。采纳异议不会改动清册。清册有误的，请另行导入更正后的版本。",
  },
  result: {
    title: "结果异议",
    empty: "暂无结果异议",
    hint: "清册确定后、最终结果公布前收到的异议，由组织者、经办人或监票人登记后在此列出。",
    lineHint: "针对某一户的票（包括异议人本户）的，请务必填写房号或票号；异议成立后，表决明细表据此标注该户。",
    results: ["成立", "不成立"],
    answerHint: "异议人凭查询码可查看答复，答复后不可更改。异议成立的，票数不作更改，须报街道决定结果有效或表决无效。",
  },
};

const waitingForClerk = "待组织者答复。查询码仅在您登记后显示一次，此后请向组织者查询。";

/** Lists the objections to the roll or the result, with their answers. */
export function Objections({ board: { poll, may }, about }: { board: Board; about: About }) {
  const { number } = poll;
  const query = useObjections(number, about);
  const add = usePollWrite(number, (o: Parameters<typeof object>[1]) => object(number, o));
  const answer = usePollWrite(number, (v: { id: string; body: Parameters<typeof answerObjection>[2] }) =>
    answerObjection(number, v.id, v.body),
  );
  // A clerk gets the code of an objection to the result only in the reply to her registration.
  const [codes, setCodes] = useState<Record<string, string | undefined>>({});
  const register = async (o: ObjectionInput) => {
    const added = await add.mutateAsync({ about, ...o });
    setCodes((known) => ({ ...known, [added.id]: added.code }));
  };

  if (about === "roll" && poll.roll === 0 && !query.data?.items.length) {
    return null;
  }
  return (
    <Loaded query={query} rows={3}>
      {({ items }) => (
        <ObjectionList
          id={about}
          {...words[about]}
          lineLabel="涉及的房号或票号（选填）"
          example="例如 3-1-302"
          items={items.map((o) => ({ ...o, code: o.code ?? codes[o.id] }))}
          may={about === "result" ? Boolean(may.answer) : may.objections}
          waiting={about === "result" && !may.choices && may.object ? waitingForClerk : undefined}
          mayAdd={about === "result" ? Boolean(may.object) : may.objections && !poll.frozen}
          add={register}
          answer={(id, body) => answer.mutateAsync({ id, body })}
        />
      )}
    </Loaded>
  );
}
