import type { DocumentKind } from "../../api/types";

type Placeholder = DocumentKind["placeholders"][number];

const written = ({ name, type }: Placeholder) =>
  ["list", "group", "flag"].includes(type) ? `{{#${name}}}…{{/${name}}}` : `{{${name}}}`;

const syntax = [
  ["{{名称}}", "换成办件里的内容，字体、字号随第一个大括号"],
  ["{{#名称}}…{{/名称}}", "中间的内容每一项重复一遍；不是列表的，有内容才出现。写在同一行的两个单元格里，就重复这一行"],
  ["{{^名称}}…{{/名称}}", "没有内容才出现"],
  ["{{序号}}、{{本项}}", "在重复的内容里：第几项；一串姓名中的这一个"],
  ["{{#名称 分页}}", "每一项另起一页"],
  ["{{#名称 横排}}", "写在一行的第一格：各项从左到右排，排满换行"],
  ["{{#名称 分列}}", "把这一格平分，每一项一列"],
];

/** What a template may contain. Indented placeholders belong inside the one above them. */
export function Placeholders({ of }: { of: Placeholder[] }) {
  return (
    <div className="stack">
      <h2>可用的占位符</h2>
      <p className="muted">缩进的只能写在它上一级的开始和结束之间。</p>
      <dl className="placeholders">
        {of.map((p, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a name recurs in several lists, and the order is fixed
          <div key={i} style={{ marginLeft: p.depth * 20 }}>
            <dt>
              <code>{written(p)}</code> {p.required && <span className="tag tag-yellow">必须有</span>}
            </dt>
            <dd>{p.help}</dd>
          </div>
        ))}
      </dl>
      <h2>写法</h2>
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
