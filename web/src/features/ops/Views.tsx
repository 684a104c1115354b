import { App, Button, Input, Modal } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { SavedView } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedList } from "../../components/LoadedList";
import { PlainForm } from "../../components/PlainForm";
import { fullUrl } from "../../lib/base";
import { useDeleteView, useSaveView, useViews } from "./api";

/** Saves filters under a name on the server. Colleagues can open such a view by its link. */
export function Views({ query, onClose }: { query: string; onClose: () => void }) {
  return (
    <Modal open onCancel={onClose} title="保存的视图" footer={null}>
      <ViewList query={query} onClose={onClose} />
    </Modal>
  );
}

function ViewList({ query, onClose }: { query: string; onClose: () => void }) {
  const views = useViews();
  const save = useSaveView();
  const { message } = App.useApp();
  const [name, setName] = useState("");
  const keep = async () => {
    try {
      await save.mutateAsync({ name: name.trim(), query });
      setName("");
      message.success("视图已保存");
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  return (
    <div className="stack">
      <PlainForm
        className="row"
        onSubmit={() => {
          if (name.trim() && query) {
            void keep();
          }
        }}
      >
        <Input
          value={name}
          onChange={(e) => setName(e.target.value)}
          maxLength={40}
          placeholder="请输入视图名称"
          aria-label="视图名称"
          style={{ flex: 1 }}
          disabled={!query}
        />
        <Button type="primary" htmlType="submit" loading={save.isPending} disabled={!name.trim() || !query}>
          保存
        </Button>
      </PlainForm>
      {!query && <p className="muted">当前无筛选条件，请筛选后保存。</p>}
      <LoadedList
        query={views}
        rows={2}
        empty={<EmptyState title="暂无保存的视图" hint="常用筛选条件可保存为视图，便于快速打开或分享链接。" />}
      >
        {(list) => (
          <ul className="ops-views">
            {list.map((v) => (
              <ViewLine key={v.id} of={v} onClose={onClose} />
            ))}
          </ul>
        )}
      </LoadedList>
    </div>
  );
}

function ViewLine({ of, onClose }: { of: SavedView; onClose: () => void }) {
  const drop = useDeleteView();
  const { message, modal } = App.useApp();
  const link = `/ops?view=${encodeURIComponent(of.id)}`;
  const copy = async () => {
    const whole = fullUrl(link);
    try {
      await navigator.clipboard.writeText(whole);
      message.success("链接已复制");
    } catch {
      // The clipboard exists in secure contexts only; the link can be copied by hand.
      modal.info({ title: "视图链接", content: <span className="pre">{whole}</span>, okText: "知道了" });
    }
  };
  const remove = () =>
    modal.confirm({
      title: `删除视图「${of.name}」？`,
      content: "删除后，已分享的链接将失效。",
      okText: "删除",
      okButtonProps: { danger: true },
      cancelText: "取消",
      onOk: () => drop.mutateAsync(of.id).catch((error) => void message.warning(errorMessage(error))),
    });
  return (
    <li>
      <Link to={link} onClick={onClose}>
        {of.name}
      </Link>
      <span className="row">
        <Button size="small" onClick={copy} aria-label={`复制「${of.name}」的链接`}>
          复制链接
        </Button>
        <Button size="small" danger onClick={remove} aria-label={`删除「${of.name}」`}>
          删除
        </Button>
      </span>
    </li>
  );
}
