import { Select } from "antd";
import { type Choice, choice, usePeople } from "../../components/usePeople";
import { useEditor } from "./context";
import { Add, FormRow, MultiSelectField, Part, Tool } from "./controls";
import { officeOf } from "./offices";
import { replaced, without } from "./order";
import { filingPosts } from "./people";
import type { Editing, Who } from "./types";

type Leader = NonNullable<Who["leaders"]>[number];

/**
 * Edits which of the people in a stage's post gets the task, depending on the applicant's post (分工, division of
 * work).
 */
export function Leaders({ value: who, onChange }: Editing<Who>) {
  const { d, posts } = useEditor();
  const leaders = who.leaders ?? [];
  const options = filingPosts(d, posts);
  const isPost =
    who.role && !who.person && !who.everyone && ["initiator", "communities", "streets", "district"].includes(who.at);
  if (leaders.length === 0 && (!isPost || officeOf(who.role) || options.length < 2)) {
    return null;
  }
  const put = (next: Leader[]) => onChange({ ...who, leaders: next.length > 0 ? next : undefined });
  return (
    <FormRow lead="分工" hint={leaders.length > 0 && "发起人的岗位未指定分管领导时，本环节岗位的人员均可办理。"}>
      {leaders.map((leader, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a leader who is not chosen yet has nothing but his place
        <Part key={i}>
          <LeaderInput role={who.role} value={leader} onChange={(next) => put(replaced(leaders, i, next))} />
          <span>分管</span>
          <MultiSelectField
            label="分管岗位"
            value={leader.posts}
            options={options}
            onChange={(led) => put(replaced(leaders, i, { ...leader, posts: led }))}
          />
          <Tool does="remove" label="移除该人员" onClick={() => put(without(leaders, i))} />
        </Part>
      ))}
      <Add onClick={() => put([...leaders, { person: { login: "", name: "" }, posts: [] }])}>
        按发起人岗位指定分管领导
      </Add>
    </FormRow>
  );
}

function LeaderInput({ value, onChange, role }: Editing<Leader> & { role?: string }) {
  const { people, search, field } = usePeople();
  const holders = people.flatMap((person) => {
    const post = person.posts.find((p) => p.role === role);
    return post ? [{ person, post }] : [];
  });
  return (
    <Select<string, Choice>
      {...field}
      className="def-pick"
      aria-label="分管领导"
      showSearch={{ filterOption: false, onSearch: search }}
      value={value.person.name || undefined}
      options={holders.map(({ person, post }) => choice(person.user, person.name, post.unit_name))}
      onChange={(login: string) => {
        const name = holders.find((h) => h.person.user === login)?.person.name ?? "";
        onChange({ ...value, person: { login, name } });
      }}
    />
  );
}
