/** Renders the text of a notice. Lines that start with 一、二、… are headings. */
export function NoticeText({ text }: { text: string }) {
  return (
    <div className="pre">
      {text.split("\n").map((line, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a text is a row of lines, and a line is known by its place
        <span key={i} className={/^[一二三四五六七八九十]、/.test(line) ? "notice-heading" : undefined}>
          {line}
          {"\n"}
        </span>
      ))}
    </div>
  );
}
