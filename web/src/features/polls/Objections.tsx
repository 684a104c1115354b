import type { ComponentProps } from "react";
import type { Board } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { ObjectionList } from "../../components/ObjectionList";
import { answerObjection, object, useObjections, usePollWrite } from "./api";

type About = "roll" | "result";
type Worded = "title" | "empty" | "hint" | "results" | "answerHint";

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
    hint: "清册确定后、最终结果公布前收到的异议，由组织者或监票人登记后在此列出。",
    results: ["成立", "不成立"],
    answerHint: "异议人凭查询码可查看答复，答复后不可更改。异议成立的，票数不作更改，须报街道决定结果有效或表决无效。",
  },
};

/** Lists the objections to the roll or the result, with their answers. */
export function Objections({ board: { poll, may }, about }: { board: Board; about: About }) {
  const { number } = poll;
  const query = useObjections(number, about);
  const add = usePollWrite(number, (o: Parameters<typeof object>[1]) => object(number, o));
  const answer = usePollWrite(number, (v: { id: string; body: Parameters<typeof answerObjection>[2] }) =>
    answerObjection(number, v.id, v.body),
  );
  if (about === "roll" && poll.roll === 0 && !query.data?.items.length) {
    return null;
  }
  return (
    <Loaded query={query} rows={3}>
      {({ items }) => (
        <ObjectionList
          id={about}
          {...words[about]}
          example="例如 3-1-302"
          items={items}
          may={may.objections}
          mayAdd={about === "result" ? Boolean(may.object) : may.objections && !poll.frozen}
          add={(o) => add.mutateAsync({ about, ...o })}
          answer={(id, body) => answer.mutateAsync({ id, body })}
        />
      )}
    </Loaded>
  );
}
