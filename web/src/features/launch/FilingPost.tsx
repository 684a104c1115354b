import { App, Select } from "antd";
import { errorMessage } from "../../api/errors";
import { useProcedures } from "../../api/procedures";
import type { Me } from "../../api/types";
import { useMe, useSwitchPost } from "../../app/session";
import { appointments } from "../../lib/posts";

type Post = Me["active"];

/** The user's posts that may start a procedure, one for each unit. A case is filed in the first. */
export function useFilingPosts(kind: string): [Post, ...Post[]] {
  const { active } = useMe();
  const [first = active, ...others] = useProcedures().data?.find((c) => c.kind === kind)?.posts ?? [];
  return [first, ...others];
}

const titleOf = (p: Post) => `${p.unit_name} · ${p.role_name}`;

/** Tells a user with several posts in which one the case is filed, and offers the others that fit. */
export function FilingPost({ kind }: { kind: string }) {
  const me = useMe();
  const posts = useFilingPosts(kind);
  const switchPost = useSwitchPost();
  const { message } = App.useApp();
  if (appointments(me.posts).length < 2) {
    return null;
  }
  if (posts.length === 1) {
    return <p className="muted">以「{titleOf(posts[0])}」的名义发起</p>;
  }
  const choose = async (id: string) => {
    try {
      await switchPost(id);
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  return (
    <p className="row">
      <label htmlFor="filing-post">发起岗位</label>
      <Select
        id="filing-post"
        popupMatchSelectWidth={false}
        value={posts[0].id}
        onChange={(id) => void choose(id)}
        options={posts.map((p) => ({ value: p.id, label: titleOf(p) }))}
      />
    </p>
  );
}
