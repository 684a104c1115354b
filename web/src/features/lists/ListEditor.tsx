import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { ListEntry } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { InputField } from "../../components/InputField";
import { Loaded } from "../../components/Loaded";
import { useLeaveGuard } from "../../components/useLeaveGuard";
import { listKinds } from "../../lib/names";
import { editList, starterList } from "./api";
import { formatCounts } from "./changes";
import { Changes } from "./DiffView";
import { draftChanges, entryOf, rebase } from "./draft";
import { EntryDialog } from "./EntryDialog";

/**
 * A version of the work list, without the items that approved applications added. If there is no list, it has no
 * version.
 */
interface Base {
  version: string;
  entries: ListEntry[];
}

async function loadBase(district: string): Promise<Base> {
  const versions = await data(api.GET("/api/v1/lists", { params: { query: { district } } }));
  const version = versions[0]?.version;
  if (!version) {
    return { version: "", entries: [] };
  }
  const list = await data(
    api.GET("/api/v1/lists/{district}/versions/{version}", { params: { path: { district, version } } }),
  );
  return { version, entries: (list.items ?? []).filter((i) => !i.case).map(entryOf) };
}

interface Props {
  district: string;
  onDone: () => void;
}

/**
 * Edits the list of work that may or may not be asked of communities, and publishes the result as one version. A
 * district that has no items of its own begins with the starter list.
 */
export function ListEditor({ district, onDone }: Props) {
  const query = useQuery({
    queryKey: ["list-editor", district], // not below keys.lists: a live update must not replace the draft
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: async () => {
      const base = await loadBase(district);
      return { base, start: base.entries.length > 0 ? base.entries : await starterList() };
    },
  });
  return (
    <Loaded query={query} rows={8}>
      {({ base, start }) => <Draft district={district} first={base} start={start} onDone={onDone} />}
    </Loaded>
  );
}

function Draft({ district, first, start, onDone }: Props & { first: Base; start: ListEntry[] }) {
  const { message, modal } = App.useApp();
  const client = useQueryClient();
  const [base, setBase] = useState(first);
  const [draft, setDraft] = useState(start);
  const [editing, setEditing] = useState<ListEntry>();
  const starter = base.entries.length === 0;
  const [why, setWhy] = useState(starter ? "首版社区工作清单，以参考清单为基础，将根据本区情况调整" : "");
  const changes = draftChanges(base.entries, draft);
  const { header } = useIdempotencyKey();
  const publish = useMutation({
    mutationFn: () => {
      const body = { base: base.version, why: why.trim(), items: draft };
      return editList(district, body, header(body));
    },
    onSuccess: async (v) => {
      client.invalidateQueries({ queryKey: keys.notices() });
      await client.invalidateQueries({ queryKey: keys.lists() });
      message.success(`已公布清单 ${v.version} 版`);
      onDone();
    },
    onError: async (error) => {
      if (hasMoved(error)) {
        const newer = await loadBase(district);
        setBase(newer);
        setDraft(rebase(changes, newer.entries));
      }
    },
  });
  const dirty = draft !== start;
  useLeaveGuard(dirty);
  const save = (entry: ListEntry) => {
    setDraft(draft.some((e) => e === editing) ? draft.map((e) => (e === editing ? entry : e)) : [...draft, entry]);
    setEditing(undefined);
  };
  const leave = () =>
    dirty
      ? modal.confirm({ title: "是否放弃本次修改？", okText: "放弃", cancelText: "继续修改", onOk: onDone })
      : onDone();
  return (
    <section className="panel panel-pad stack" aria-labelledby="editor-title">
      <h2 id="editor-title">{starter ? "参考清单" : `修改清单（现行 ${base.version} 版）`}</h2>
      {starter ? (
        <Alert
          type="info"
          showIcon
          title="本清单仅供参考，非本区正式文件"
          description="负面事项参照各地常见做法整理，国家无统一目录。请结合本区实际修改，并补充牵头部门和文号。"
        />
      ) : (
        <p className="muted">公布前，系统不保存任何修改。已准入的事项随准入办件列入或移出清单，不在此处修改。</p>
      )}
      {(["duty", "assist", "negative"] as const).map((kind) => (
        <Entries
          key={kind}
          kind={kind}
          entries={draft.filter((e) => e.kind === kind)}
          onEdit={setEditing}
          onRemove={(gone) => setDraft(draft.filter((e) => e !== gone))}
        />
      ))}
      {!starter && changes.length > 0 && (
        <div className="list-changes">
          <p>
            与现行 {base.version} 版相比，{formatCounts(changes)}。
          </p>
          <Changes changes={changes} />
        </div>
      )}
      <InputField label="修改说明（选填，将写入公告）" value={why} maxLength={200} onChange={setWhy} />
      {publish.error && (
        <Alert
          type="warning"
          showIcon
          title={errorMessage(publish.error)}
          description={hasMoved(publish.error) && "您的修改已保留，并已合并至最新版本。"}
        />
      )}
      <div className="row">
        <Button
          type="primary"
          disabled={changes.length === 0}
          loading={publish.isPending}
          onClick={() => publish.mutate()}
        >
          {starter ? `采用以上 ${draft.length} 项，公布清单` : "公布新版清单"}
        </Button>
        <Button onClick={leave}>{starter ? "不采用" : "取消修改"}</Button>
      </div>
      {editing && (
        <EntryDialog
          entry={editing}
          others={draft.filter((e) => e !== editing)}
          onSave={save}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
}

const hasMoved = (error: unknown) => error instanceof ApiError && error.code === "list.moved";

interface EntriesProps {
  kind: ListEntry["kind"];
  entries: ListEntry[];
  onEdit: (entry: ListEntry) => void;
  onRemove: (entry: ListEntry) => void;
}

function Entries({ kind, entries, onEdit, onRemove }: EntriesProps) {
  return (
    <section className="stack">
      <div className="row">
        <h3>
          {listKinds[kind]} {entries.length} 项
        </h3>
        <Button size="small" onClick={() => onEdit({ title: "", kind })}>
          增加{listKinds[kind]}事项
        </Button>
      </div>
      <ul className="list-draft">
        {entries.map((e) => (
          <li key={`${e.no} ${e.title}`}>
            <div>
              <strong>{e.title}</strong>
              <p className="pre">{e.part}</p>
              <p className="muted">
                {[e.department, e.basis, e.keywords?.length && `检索词：${e.keywords.join("、")}`]
                  .filter(Boolean)
                  .join(" · ")}
              </p>
            </div>
            <Button size="small" aria-label={`修改：${e.title}`} onClick={() => onEdit(e)}>
              修改
            </Button>
            <Button size="small" aria-label={`移出：${e.title}`} onClick={() => onRemove(e)}>
              移出
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
