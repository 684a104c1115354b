import { Button, Form, Input, Select, Table, type TableColumnsType } from "antd";
import { useMemo, useState } from "react";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Schemas, Unit } from "../../api/types";
import { CreateModal } from "../../components/CreateModal";
import { LinkButton } from "../../components/LinkButton";
import { Loaded } from "../../components/Loaded";
import { SearchField } from "../../components/SearchField";
import { UnitSelect } from "../../components/UnitSelect";
import { useUnits } from "../../components/useUnits";
import { levels } from "../../lib/names";
import { UnitDrawer } from "./UnitDrawer";

interface Node extends Unit {
  children?: Node[];
}

const columns = (onOpen: (code: string) => void): TableColumnsType<Node> => [
  {
    title: "名称",
    dataIndex: "name",
    render: (name: string, u) => (
      <>
        <Button type="link" size="small" className="admin-name" onClick={() => onOpen(u.code)}>
          {name}
        </Button>{" "}
        {u.disabled && <span className="tag tag-grey">{u.merged_into ? "已合并" : "已停用"}</span>}{" "}
        <span className="only-phone-inline muted num">{u.code}</span>
      </>
    ),
  },
  { title: "层级", dataIndex: "level", width: 96, render: (l: string) => levels[l] ?? l },
  { title: "编码", dataIndex: "code", width: 160, className: "num", responsive: ["md"] },
];

/** The admin section for the tree of organisational units, such as departments, streets and communities. */
export function UnitSection() {
  const query = useUnits();
  const [adding, setAdding] = useState(false);
  const [open, setOpen] = useState<string>();
  const [text, setText] = useState<string>();
  const found = (units: Unit[]) => units.filter((u) => !text || u.name.includes(text) || u.code.includes(text));
  return (
    <>
      <div className="admin-bar">
        <SearchField value={text ?? ""} onSearch={setText} label="搜索单位" placeholder="名称或编码" />
        <div className="row">
          <LinkButton to="/admin/staff">批量导入</LinkButton>
          <Button type="primary" onClick={() => setAdding(true)}>
            新建单位
          </Button>
        </div>
      </div>
      <Loaded query={query} rows={8}>
        {(units) => <UnitTree key={`${text}/${units.length}`} units={found(units)} onOpen={setOpen} />}
      </Loaded>
      <UnitDrawer unit={query.data?.find((u) => u.code === open)} onClose={() => setOpen(undefined)} />
      <UnitForm open={adding} onClose={() => setAdding(false)} />
    </>
  );
}

function UnitTree({ units, onOpen }: { units: Unit[]; onOpen: (code: string) => void }) {
  const tree = useMemo(() => {
    const nodes = new Map<string, Node>(units.map((u) => [u.code, { ...u }]));
    const top: Node[] = [];
    for (const u of units) {
      const node = nodes.get(u.code);
      const parent = nodes.get(u.parent ?? "");
      if (!node) {
        continue;
      }
      if (parent) {
        parent.children = [...(parent.children ?? []), node];
      } else {
        top.push(node);
      }
    }
    return top;
  }, [units]);
  return (
    <Table<Node>
      rowKey="code"
      columns={columns(onOpen)}
      dataSource={tree}
      pagination={false}
      size="middle"
      expandable={{ defaultExpandAllRows: true }}
    />
  );
}

type Values = Schemas["NewUnit"];

const create = (body: Values) => api.POST("/api/v1/units", { params: { header: once() }, body });

function UnitForm(props: { open: boolean; onClose: () => void }) {
  return (
    <CreateModal title="新建单位" create={create} list={keys.units} {...props}>
      <Form.Item name="parent" label="上级单位" extra="为单独使用本系统的街道新建所属区时，无需选择">
        <UnitSelect label="上级单位" width="100%" forNew />
      </Form.Item>
      <Form.Item name="level" label="层级" rules={[{ required: true, message: "请选择层级" }]}>
        <Select options={Object.entries(levels).map(([value, label]) => ({ value, label }))} placeholder="选择层级" />
      </Form.Item>
      <Form.Item name="name" label="名称" rules={[{ required: true, message: "请填写名称" }]}>
        <Input maxLength={80} />
      </Form.Item>
      <Form.Item
        name="code"
        label="编码"
        extra="字母、数字、连字符；创建后不可修改"
        rules={[
          { required: true, message: "请填写编码" },
          { pattern: /^[A-Za-z0-9-]{1,32}$/, message: "请使用字母、数字、连字符，最多 32 位" },
        ]}
      >
        <Input maxLength={32} />
      </Form.Item>
    </CreateModal>
  );
}
