import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Modal, Select } from "antd";
import { useState } from "react";
import { Link, useNavigate } from "react-router";
import { api, data } from "../../api/client";
import { HandbookLink } from "../../components/HandbookLink";
import { Loaded } from "../../components/Loaded";
import { useFilters } from "../../components/useFilters";
import { isMissing, Needs, type Vacancy } from "./Needs";
import { PostForm } from "./PostForm";
import { type Setup, setupKey } from "./postTypes";
import { Unreached } from "./Unreached";
import "./setup.css";

/** What the district has set up and what it lacks, each line with the way to mend it. */
export function SetupSection() {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [search, set] = useFilters();
  const district = search.get("district") ?? undefined;
  const [vacancy, setVacancy] = useState<Vacancy>();
  const query = useQuery({
    queryKey: [...setupKey, district],
    queryFn: () => data(api.GET("/api/v1/setup", { params: { query: { district } } })),
    staleTime: 0,
  });
  return (
    <Loaded query={query} rows={8}>
      {(setup) => (
        <div className="admin-pad stack">
          {setup.districts.length > 1 && (
            <Select
              aria-label="检查哪个区"
              className="setup-district"
              value={setup.district}
              onChange={(code) => set({ district: code })}
              options={setup.districts.map((d) => ({ value: d.code, label: d.name }))}
            />
          )}
          <Verdict setup={setup} />
          <h2>基本设置</h2>
          <ul>
            {setup.items.map((item) => (
              <Item key={item.key} item={item} />
            ))}
          </ul>
          {setup.district && <Posts setup={setup} onAppoint={setVacancy} />}
          <Modal
            open={Boolean(vacancy)}
            title="任职"
            footer={null}
            destroyOnHidden
            onCancel={() => setVacancy(undefined)}
          >
            <PostForm
              initial={vacancy}
              onDone={() => {
                setVacancy(undefined);
                message.success("已保存");
                client.invalidateQueries({ queryKey: ["users"] });
              }}
            />
          </Modal>
        </div>
      )}
    </Loaded>
  );
}

function Verdict({ setup }: { setup: Setup }) {
  const items = setup.items.filter((i) => i.state === "missing").length;
  const posts = setup.posts.filter(isMissing).length;
  const lacking = [items > 0 && `${items} 项设置没有做`, posts > 0 && `${posts} 种岗位有空缺`].filter(Boolean);
  return lacking.length > 0 ? (
    <Alert type="warning" showIcon title={`还有 ${lacking.join("，")}。`} />
  ) : (
    <Alert type="success" showIcon title="必需的设置都已做好，各事项需要的岗位都有人。" />
  );
}

const states = {
  done: ["tag-accent", "已设好"],
  missing: ["tag-yellow", "还没有"],
  advised: ["tag-grey", "建议补上"],
} as const;

function Item({ item }: { item: Setup["items"][number] }) {
  const navigate = useNavigate();
  const [open, setOpen] = useState(false);
  const [tag, state] = states[item.state];
  const { to, label } = item.link;
  return (
    <li className="setup-line">
      <p>
        <strong>{item.title}</strong> <span className={`tag ${tag}`}>{state}</span>
      </p>
      <div>
        <p>{item.text}</p>
        {item.unreached && <Unreached people={item.unreached} />}
        {open && (
          <ol className="muted">
            {item.steps?.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
        )}
        {open && item.key === "address" && <HandbookLink page="settings#常用设置">手册：这一项怎样写</HandbookLink>}
        {open && item.key === "channels" && (
          <HandbookLink page="notifications#让邮件和机器人可用运维">手册：要填哪几项</HandbookLink>
        )}
      </div>
      <Button size="small" aria-expanded={to ? undefined : open} onClick={() => (to ? navigate(to) : setOpen(!open))}>
        {label}
      </Button>
    </li>
  );
}

function Posts({ setup, onAppoint }: { setup: Setup; onAppoint: (v: Vacancy) => void }) {
  const navigate = useNavigate();
  const vacant = setup.posts.filter(isMissing);
  return (
    <>
      {vacant.length > 0 && (
        <>
          <h2>空缺的岗位</h2>
          <p className="muted">
            办件轮到空缺的岗位就会停下。人多的用<Link to="/admin/staff">批量导入</Link>。
          </p>
          <Needs needs={vacant} onAppoint={onAppoint} />
        </>
      )}
      {setup.misplaced.length > 0 && (
        <>
          <h2>任错单位的岗位</h2>
          <ul className="setup-scroll">
            {setup.misplaced.map(({ post, why }) => (
              <li key={post.id} className="setup-line">
                <p>
                  <strong>{post.role_name}</strong> <span className="num muted">{post.user}</span>
                </p>
                <p>{why}。</p>
                <Button size="small" onClick={() => navigate(`/admin/users?text=${post.user}&user=${post.user}`)}>
                  改任
                </Button>
              </li>
            ))}
          </ul>
        </>
      )}
      <h2>各事项需要的岗位</h2>
      <div>
        {setup.procedures.map((p) => {
          const lacks = p.needs.filter(isMissing).map((n) => n.role_name);
          return (
            <details key={p.kind} className="setup-procedure">
              <summary>
                <strong>{p.name}</strong>{" "}
                {lacks.length > 0 ? (
                  <span className="setup-lacks">缺{lacks.join("、")}</span>
                ) : (
                  <span className="muted">岗位齐了</span>
                )}
              </summary>
              <Needs needs={p.needs} onAppoint={onAppoint} />
            </details>
          );
        })}
      </div>
    </>
  );
}
