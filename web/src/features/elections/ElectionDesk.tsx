import type { Me } from "../../api/types";
import DuePosts from "./DuePosts";
import SecondEntries from "./SecondEntries";

const holds = (me: Me, ...roles: string[]) => me.posts.some((p) => roles.includes(p.role));

/** The work around elections that is no task: count sheets to enter again, and posts to change. */
export default function ElectionDesk({ me }: { me: Me }) {
  return (
    <>
      {holds(me, "election.committee", "vote.witness", "street.office") && <SecondEntries />}
      {holds(me, "admin", "street.office", "street.party") && <DuePosts me={me} />}
    </>
  );
}
