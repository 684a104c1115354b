import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox, Radio } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { DuePost } from "../../api/types";
import { useToday } from "../../app/now";
import { Loaded } from "../../components/Loaded";
import { UserForm } from "../../components/UserForm";
import { postName } from "../../components/usePeople";
import { applyChange, loadChange, type PostChange, withChoice } from "./postChanges";
import "./duePosts.css";

const keyOf = ({ due }: Pick<PostChange, "due">) => due.community + due.role;

/** Lists the changes of post holders that an election result requires, with one button that applies the ticked ones. */
export default function ConfirmPosts({ due }: { due: DuePost[] }) {
  const today = useToday();
  const client = useQueryClient();
  const { message } = App.useApp();
  const [choices, setChoices] = useState<Record<string, string>>({});
  const posts = due.map((post) => withChoice(post, choices[keyOf({ due: post })]));
  const query = useQuery({
    queryKey: [...keys.users(""), "due", posts, today],
    queryFn: () => Promise.all(posts.map((post) => loadChange(post, today))),
  });
  const [ticks, setTicks] = useState<Record<string, boolean>>({});
  const [newcomer, setNewcomer] = useState<string>();
  const lacksAccount = (c: PostChange) => Boolean(c.name) && !c.account;
  const isReady = (c: PostChange) => (c.name ? Boolean(c.account) : c.ends.length > 0);
  const awaitsChoice = (c: PostChange) => Boolean(c.due.eligible?.length) && !c.name;
  const isPlain = (c: PostChange) => !awaitsChoice(c) && !c.ends.some((e) => e.otherDuties);
  const isTicked = (c: PostChange) => isReady(c) && (ticks[keyOf(c)] ?? isPlain(c));
  const ticked = query.data?.filter(isTicked) ?? [];
  const save = useMutation({
    mutationFn: async () => {
      for (const change of ticked) {
        await applyChange(change, today);
      }
      message.success(`已调整 ${ticked.length} 个岗位`);
    },
    // What is done leaves the list, also if a later change is refused.
    onSettled: () => client.invalidateQueries(),
  });
  return (
    <Loaded query={query}>
      {(changes) => (
        <>
          {changes.map((c) => (
            <div key={keyOf(c)}>
              <Checkbox
                checked={isTicked(c)}
                disabled={!isReady(c)}
                onChange={(e) => setTicks({ ...ticks, [keyOf(c)]: e.target.checked })}
              >
                {c.due.text}
              </Checkbox>
              <div className="due-change">
                {c.due.eligible && c.due.eligible.length > 1 && (
                  <div>
                    <p>请向社区核实任职人员。如未选择，该岗位将暂时空缺。</p>
                    <Radio.Group
                      name={keyOf(c)}
                      aria-label="任职人员"
                      options={c.due.eligible}
                      value={c.due.elected}
                      onChange={(e) => setChoices({ ...choices, [keyOf(c)]: e.target.value })}
                    />
                  </div>
                )}
                {c.account && (
                  <p>
                    即日起由{c.account.name}担任（账号 {c.account.user}）
                  </p>
                )}
                {lacksAccount(c) && c.hasNamesakes && <p>已存在同名账号。如为同一人，请先在账号列表中为其办理任职。</p>}
                {lacksAccount(c) && (
                  <Button size="small" onClick={() => setNewcomer(c.name)}>
                    为{c.name}新建账号
                  </Button>
                )}
                {c.ends.map(({ name, post, otherDuties }) => (
                  <p key={post.id}>
                    免去{name}的「{postName(post)}」{otherDuties && "。该自设岗位的其他职责将一并免去"}
                  </p>
                ))}
              </div>
            </div>
          ))}
          {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
          <div>
            <Button disabled={ticked.length === 0} loading={save.isPending} onClick={() => save.mutate()}>
              确认调整 {ticked.length} 个岗位
            </Button>
          </div>
          {newcomer && <UserForm open name={newcomer} onClose={() => setNewcomer(undefined)} />}
        </>
      )}
    </Loaded>
  );
}
