import type { DocumentKind } from "../../api/types";

type Placeholder = DocumentKind["placeholders"][number];

const written = ({ name, type }: Placeholder) =>
  ["list", "group", "flag"].includes(type) ? `{{#${name}}}…{{/${name}}}` : `{{${name}}}`;

const syntax = [
  ["{{名称}}", "替换为办件中的内容，字体、字号与第一个大括号一致"],
  [
    "{{#名称}}…{{/名称}}",
    "标记之间的内容按列表逐项重复；非列表字段有内容时显示。标记位于同一行的两个单元格时，重复整行",
  ],
  ["{{^名称}}…{{/名称}}", "无内容时显示"],
  ["{{序号}}、{{本项}}", "用于重复内容中，分别表示当前项的序号和内容（如姓名）"],
  ["{{#名称 分页}}", "每一项另起一页"],
  ["{{#名称 横排}}", "置于一行的首个单元格，各项从左至右排列，排满后换行"],
  ["{{#名称 分列}}", "平分该单元格，每项一列"],
];

/** What a template may contain. Indented placeholders belong inside the one above them. */
export function Placeholders({ of }: { of: Placeholder[] }) {
  return (
    <div className="stack">
      <h2>可用的占位符</h2>
      <p className="muted">缩进显示的占位符，仅可用在上一级占位符的起止标记之间。</p>
      <dl className="placeholders">
        {of.map((p, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a name recurs in several lists, and the order is fixed
          <div key={i} style={{ marginLeft: p.depth * 20 }}>
            <dt>
              <code>{written(p)}</code> {p.required && <span className="tag tag-yellow">必需</span>}
            </dt>
            <dd>{p.help}</dd>
          </div>
        ))}
      </dl>
      <h2>占位符格式</h2>
      <dl className="placeholders">
        {syntax.map(([form, meaning]) => (
          <div key={form}>
            <dt>
              <code>{form}</code>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
