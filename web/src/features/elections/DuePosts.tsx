import { lazy, Suspense } from "react";
import { useDuePosts } from "./api";

const ConfirmPosts = lazy(() => import("./ConfirmPosts"));

/**
 * Lists the posts whose holders must change because of an election result. An administrator can confirm the changes.
 */
export default function DuePosts() {
  const due = useDuePosts({}).data?.items ?? [];
  if (due.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="due-posts-title">
      <h2 id="due-posts-title">换届后待调整岗位</h2>
      <Suspense>
        <ConfirmPosts due={due} />
      </Suspense>
    </section>
  );
}
