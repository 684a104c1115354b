import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { describe, expect, it } from "vitest";
import { Chapter } from "./Chapter";
import { chapterOfProcedure, chapterOfScreen, procedureChapters, screenChapters } from "./chapters";
import { contentsPage, listParts, pageNames, readPage, splitSections } from "./pages";
import { listPassages, search, splitMatches, splitTerms } from "./search";

const render = (page: string, markdown: string) =>
  renderToStaticMarkup(
    <MemoryRouter>
      <Chapter page={page} markdown={markdown} />
    </MemoryRouter>,
  );

const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = ""]) => found);

const pages = await Promise.all(
  [contentsPage, ...pageNames].map(async (name) => {
    const markdown = (await readPage(name)) ?? "";
    return { name, markdown, html: render(name, markdown) };
  }),
);
const passages = pages.flatMap(({ name, markdown }) => (name === contentsPage ? [] : listPassages(name, markdown)));

/** Every page, and every heading as page#anchor. */
const places = new Set(
  pages.flatMap(({ name, html }) => [name, ...matches(html, /<h\d id="([^"]+)"/g).map((id) => `${name}#${id}`)]),
);
const missing = (wanted: string[]) => wanted.filter((place) => !places.has(place));

/** The links of a rendered page that lead to no heading, and its pictures that have no file. */
const brokenIn = (html: string) => [
  ...missing(matches(html, /<a href="(?:\/handbook)?\/([^"]*)" data-discover/g).map(decodeURI)),
  ...matches(html, /<img alt="([^"]*)"/g),
];

const sources = Object.values(
  import.meta.glob<string>(["/src/**/*.{ts,tsx}", "!**/*.d.ts", "!**/*.test.*"], {
    query: "?raw",
    import: "default",
    eager: true,
  }),
);

describe("the handbook", () => {
  it("has the target of every link and picture", () => {
    expect(pages.length).toBeGreaterThan(30);
    expect(pages.flatMap(({ name, html }) => brokenIn(html).map((to) => `${name}: ${to}`))).toEqual([]);
  });

  it.each(["[a](none.md)", "[a](cases.md#没有)", "[a](#没有)", "[a](../api.md)", "![a](images/none.webp)"])(
    "would notice %s",
    (markdown) => {
      expect(brokenIn(render("cases", markdown))).toHaveLength(1);
    },
  );

  it("shows every picture file on some page", () => {
    const files = Object.keys(import.meta.glob("../../../../docs/handbook/images/*"));
    const shown = pages.flatMap(({ markdown }) => matches(markdown, /!\[.+?\]\((.+?)\)/g));
    expect(files.filter((file) => !shown.some((source) => file.endsWith(source)))).toEqual([]);
  });

  it("lists every page once in its contents", () => {
    const listed = listParts().flatMap((part) => part.pages.map(({ name }) => name));
    expect(listed.sort()).toEqual([...pageNames].sort());
  });

  it("leaves no markup in the text", () => {
    const prose = (html: string) => html.replace(/<code.*?<\/code>/gs, "");
    expect(pages.filter(({ html }) => /\*\*\S|\]\(|\| ---/.test(prose(html))).map(({ name }) => name)).toEqual([]);
  });

  it("shows HTML as text", () => {
    expect(render("cases", "<b>甲</b>")).toContain("&lt;b&gt;甲");
  });

  it("starts no section at a comment in a code block", () => {
    expect(splitSections("# 甲\n```sh\n# 乙\n```\n## 丙").map(({ heading }) => heading)).toEqual(["甲", "丙"]);
  });
});

describe("chapters", () => {
  it("exist", () => {
    const named = sources.flatMap((text) => matches(text, /<HandbookLink[^>]*\spage="([^"]+)"/g));
    expect(named).not.toEqual([]);
    expect(missing([...screenChapters.map(([, chapter]) => chapter), ...procedureChapters.values(), ...named])).toEqual(
      [],
    );
  });

  it("cover every screen", () => {
    const routes = sources.flatMap((text) => matches(text, /\bpath: ["`](\/[^"`]+)["`]/g));
    const adminPage = sources.find((text) => text.includes("Body: SetupSection")) ?? "";
    const sections = matches(adminPage, /\bkey: "([a-z-]+)"/g).map((key) => `/admin/${key}`);
    expect(routes.length).toBeGreaterThan(40);
    expect(sections.length).toBeGreaterThan(10);
    const screens = [...routes, ...sections].filter((path) => !/^\/(api|handbook|admin\/:)/.test(path));
    expect(screens.filter((path) => !chapterOfScreen(path))).toEqual([]);
  });

  it("are found for a district's copy of the report template, and for no other definition", () => {
    expect(chapterOfProcedure("xw-report")).toBe("reports");
    expect(chapterOfProcedure("xw-simple")).toBeUndefined();
  });
});

describe("search", () => {
  it.each([
    ["怎么更正计票单", "counting#更正已经公布的计票单"],
    ["提交后发现填错了怎么改", "corrections#更正填错的内容"],
    ["哪些办件超期了", "overview#总览和超期办件"],
    ["员工调走了待办怎么办", "accounts#调动离职和工作交接"],
    ["怎么恢复备份", "backup#恢复备份"],
    ["接口令牌怎么申请", "systems#申请接口令牌和接入步骤"],
    ["纸质票 录入", "votes#录入纸质票"],
    ["出差了待办交给谁", "cases#出差休假委托"],
    ["ｇｏｎｇｚｈｉ＿ｎｏｔｉｃｅ＿ｎｕｍｂｅｒｓ", "elections#公告编号"],
    ["验签", "systems#签名验证去重和顺序"],
    ["幂等", "systems#重复提交和重试"],
    ["LDAP", "gateway#统一身份认证单点登录"],
    ["回滚", "upgrade#回退到旧版本"],
    ["API key", "systems#申请接口令牌和接入步骤"],
    ["账号被锁", "accounts#账号锁定"],
    ["批量审批", "cases#批量办理"],
  ])("finds %s among its first results", (query, place) => {
    expect(
      search(passages, query)
        .map((hit) => hit.place)
        .slice(0, 3),
    ).toContain(place);
  });

  it.each([
    ["怎么改密码", "cases#修改密码忘记密码"],
    ["忘记密码", "cases#修改密码忘记密码"],
    ["密码忘了怎么办", "cases#修改密码忘记密码"],
    ["请假", "cases#出差休假委托"],
  ])("answers %s first with the page for everybody", (query, place) => {
    expect(search(passages, query)[0]?.place).toBe(place);
  });

  it.each(["火星探测器", "？", ""])("finds nothing for %j", (query) => {
    expect(search(passages, query)).toEqual([]);
  });

  it("leads only to headings that exist, each once", () => {
    const all = passages.map(({ place }) => place);
    expect(missing(all)).toEqual([]);
    expect(all.filter((place, i) => all.indexOf(place) !== i)).toEqual([]);
  });

  it("leaves out the words of a question", () => {
    expect(splitTerms("撤回怎么办")).toEqual(["撤回"]);
  });

  it("cuts a long line around the match", () => {
    const [hit] = search(listPassages("a", `# 甲\n${"前".repeat(300)}回避${"后".repeat(300)}`), "回避");
    expect(hit?.excerpt).toMatch(/^…前{20}回避后+…$/);
  });

  it("marks overlapping terms as one piece", () => {
    const pieces = splitMatches("录入计票单以后", splitTerms("计票单"));
    expect(pieces.map(({ text, matches }) => (matches ? `[${text}]` : text)).join("")).toBe("录入[计票单]以后");
  });
});
