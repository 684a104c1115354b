import { Link } from "react-router";
import type { Me } from "../../api/types";
import { useDuePosts } from "./api";

const accountsLink = (query: Record<string, string>) => `/admin/users?${new URLSearchParams(query)}`;
const appointLink = (name: string) => accountsLink({ text: name, appoint: name });

/** Lists the posts that an election has given to somebody else. An administrator gets links to the accounts. */
export default function DuePosts({ me }: { me: Me }) {
  const due = useDuePosts({}).data?.items ?? [];
  const administers = me.posts.some((p) => p.role === "admin");
  if (due.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="due-posts-title">
      <h2 id="due-posts-title">换届以后要调整的岗位</h2>
      <ul className="stack">
        {due.map(({ community, role, text, elected, leaving }) => (
          <li key={community + role}>
            {text}
            {administers && (
              <div className="row">
                {elected && (
                  <Link reloadDocument to={appointLink(elected.replace(/（.*/, ""))}>
                    给{elected}任职
                  </Link>
                )}
                {leaving.map(({ user, name }) => (
                  <Link key={user} reloadDocument to={accountsLink({ text: name, user })}>
                    免去{name}
                  </Link>
                ))}
              </div>
            )}
          </li>
        ))}
      </ul>
      {!administers && <p className="muted">由系统管理员调整，他登录以后也会看到。</p>}
    </section>
  );
}
