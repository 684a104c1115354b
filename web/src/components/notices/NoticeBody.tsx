import type { Notice } from "../../api/types";
import { columnsOf } from "./layout";

/** The text of a notice as it is laid out: paragraphs, names in columns, tables. */
export function NoticeBody({ body }: { body: Notice["body"] }) {
  return body.map((b, i) => {
    // A text is a row of parts, and a part is known by its place.
    const key = `${i}:${b.kind}`;
    switch (b.kind) {
      case "names":
        return (
          <ul
            key={key}
            className="notice-names"
            style={{ gridTemplateColumns: `repeat(${columnsOf(b.names ?? [])}, 1fr)` }}
          >
            {b.names?.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        );
      case "rows":
        return (
          <table key={key} className="notice-rows">
            <tbody>
              {b.rows?.map((r) => (
                <tr key={r.head + r.text}>
                  <th scope="row">{r.head}</th>
                  <td>{r.text}</td>
                </tr>
              ))}
            </tbody>
          </table>
        );
      default:
        return (
          <p key={key} className={b.kind === "heading" ? "notice-line notice-heading" : "notice-line"}>
            {b.text}
          </p>
        );
    }
  });
}
