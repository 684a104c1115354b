// The files of docs/handbook. The build makes each page a script of its own, which is fetched when it is read.

import contents from "../../../../docs/handbook/README.md?raw";

const byFileName = <T>(files: Record<string, T>) =>
  new Map(Object.entries(files).map(([path, value]) => [path.slice(path.lastIndexOf("/") + 1), value]));

const texts = byFileName(
  import.meta.glob<string>(["../../../../docs/handbook/*.md", "!**/README.md"], { query: "?raw", import: "default" }),
);

const pictures = byFileName(
  import.meta.glob<string>("../../../../docs/handbook/images/*", { query: "?url", import: "default", eager: true }),
);

/** The page that lists all others. */
export const contentsPage = "README";

/** The names of the other pages: their files without the extension. */
export const pageNames = [...texts.keys()].map((file) => file.replace(/\.md$/, ""));

/** Returns the Markdown of a page, or null if there is no such page. */
export async function readPage(name: string): Promise<string | null> {
  if (name === contentsPage) {
    return contents;
  }
  const load = texts.get(`${name}.md`);
  return load ? load() : null;
}

/** Returns the address of a picture that a page names as images/<file>. */
export function pictureUrl(source: string): string | undefined {
  return pictures.get(source.replace(/^images\//, ""));
}

/** Returns the id of a heading. It is GitHub's, so that the same links work in the files and in the product. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, "")
    .replace(/ /g, "-");
}

/** Returns the console's path for a link between pages, such as cases.md#回避 or #回避. */
export function pathOfLink(page: string, link: string): string {
  const [file, anchor] = decodeURI(link).split("#");
  const name = file ? file.replace(/\.md$/, "") : page;
  return `/handbook/${name}${anchor ? `#${anchor}` : ""}`;
}

/** A heading of a page with the lines below it, up to the next heading. */
export interface Section {
  level: number;
  heading: string;
  lines: string[];
}

/** Splits a page at its headings. A # inside a code block starts none. */
export function splitSections(markdown: string): Section[] {
  const sections: Section[] = [];
  let inCode = false;
  for (const line of markdown.split("\n")) {
    if (line.trimStart().startsWith("```")) {
      inCode = !inCode;
      continue;
    }
    const [, marks, heading] = line.match(/^(#+) (.+)$/) ?? [];
    if (marks && heading && !inCode) {
      sections.push({ level: marks.length, heading: heading.replace(/`/g, ""), lines: [] });
    } else {
      sections.at(-1)?.lines.push(line);
    }
  }
  return sections;
}

/** The pages for one kind of reader. */
export interface Part {
  reader: string;
  pages: { name: string; title: string }[];
}

/** Reads the parts from the contents page: each heading is a reader, and each item of its list starts with a link. */
export function listParts(): Part[] {
  const parts = splitSections(contents).map(({ heading, lines }) => {
    const links = [...lines.join("\n").matchAll(/^- \[(.+?)\]\((.+?)\.md\)/gm)];
    return { reader: heading, pages: links.map(([, title = "", name = ""]) => ({ name, title })) };
  });
  return parts.filter((part) => part.pages.length > 0);
}
