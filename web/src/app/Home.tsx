import { Navigate } from "react-router";
import { useMe } from "./session";

/** Leads to the user's first page: the setup check for an administrator without tasks, otherwise the workbench. */
export function Home() {
  const { posts, counts, demo } = useMe();
  const administers = !demo && counts.todo === 0 && posts.every((p) => p.role === "admin");
  return <Navigate to={administers ? "/admin/setup" : "/desk"} replace />;
}
