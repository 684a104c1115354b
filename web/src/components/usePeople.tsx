import { useQuery } from "@tanstack/react-query";
import type { SelectProps } from "antd";
import { type ReactElement, useState } from "react";
import { api, data } from "../api/client";
import { keys } from "../api/keys";
import type { ActionOffer, Person } from "../api/types";
import { withRemark } from "../lib/names";

/** An option of a select: a person, a post or a group heading. */
export interface Choice {
  value?: string;
  /** Both lines in one, for the field itself and for those who listen. */
  label: string;
  name?: string;
  beside?: string;
  options?: Choice[];
}

export const postName = (p: Person["posts"][number]) => `${p.unit_name} ${p.role_name}`;

export function choice(value: string, name: string, beside: string): Choice {
  return { value, name, beside, label: withRemark(name, beside) };
}

export const personChoice = (p: Person, value = p.user) =>
  choice(value, p.name, [...new Set(p.posts.map(postName))].join("；"));

/** Adds the login to the names of namesakes who share a unit. */
function toldApart(people: Person[]): Person[] {
  const twins = (p: Person, o: Person) =>
    o !== p && o.name === p.name && o.posts.some((post) => p.posts.some((own) => own.unit === post.unit));
  return people.map((p) => (people.some((o) => twins(p, o)) ? { ...p, name: `${p.name}（${p.user}）` } : p));
}

/**
 * Searches people by name, unit or post and returns the props for a select. `only` restricts them by post and unit level. The people of
 * the unit `near` come first. Nothing is loaded unless `enabled`.
 */
export function usePeople(only?: Partial<ActionOffer["needs"]["to"]>, near?: string, enabled = true) {
  const [text, setText] = useState("");
  const post = only && { role: only.role, levels: only.levels };
  const { data: found, isFetching } = useQuery({
    queryKey: keys.people({ text, near, ...post }),
    queryFn: () =>
      data(api.GET("/api/v1/people", { params: { query: { ...(text && { text }), ...(near && { near }), ...post } } })),
    placeholderData: (old) => old,
    staleTime: 60_000,
    enabled,
  });
  const field = {
    loading: isFetching,
    virtual: false, // a virtual list gives screen readers the values instead of the labels
    placeholder: "输入姓名、单位或岗位",
    notFoundContent: isFetching ? "正在查找" : "未找到结果，请更换关键字",
    optionRender: ({ data: { name, beside } }) => (
      <>
        {name}
        <span className="found-beside">{beside}</span>
      </>
    ),
    popupRender: (list: ReactElement) => (
      <>
        {list}
        {found && found.more > 0 && (
          <p className="found-more muted" role="status">
            另有 {found.more} 人未列出，请补充关键字，以空格分隔
          </p>
        )}
      </>
    ),
  } satisfies Omit<SelectProps<string, Choice>, "options">;
  return { people: toldApart(found?.people ?? []), text, search: setText, field };
}
