import { lazy, Suspense } from "react";
import type { Me } from "../../api/types";
import { useDuePosts } from "./api";

const ConfirmPosts = lazy(() => import("./ConfirmPosts"));

/** Lists the posts that an election has given to somebody else. An administrator can confirm the changes. */
export default function DuePosts({ me }: { me: Me }) {
  const due = useDuePosts({}).data?.items ?? [];
  if (due.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="due-posts-title">
      <h2 id="due-posts-title">换届以后要调整的岗位</h2>
      {me.posts.some((p) => p.role === "admin") ? (
        <Suspense>
          <ConfirmPosts due={due} />
        </Suspense>
      ) : (
        <>
          <ul className="stack">
            {due.map(({ community, role, text }) => (
              <li key={community + role}>{text}</li>
            ))}
          </ul>
          <p className="muted">由系统管理员调整，他登录以后也会看到。</p>
        </>
      )}
    </section>
  );
}
