/** Writes a text as a CSS string. Every character that could end the string or the style element is escaped. */
const cssString = (text: string) => `"${text.replace(/[\\"<\p{Cc}]/gu, (c) => `\\${c.charCodeAt(0).toString(16)} `)}"`;

/** How many characters of a title fit into half a line. */
const titleLength = 30;

/** The style that prints the form's number, the case's title and the page number in the margins of every page. */
export function pageMargins(form: string, title: string): string {
  const characters = [...title];
  const short = characters.length > titleLength ? `${characters.slice(0, titleLength - 1).join("")}…` : title;
  const font = "font: 9px serif;";
  return `@page {
    @top-left { content: ${cssString(form)}; ${font} }
    @top-right { content: ${cssString(short)}; ${font} }
    @bottom-center { content: "第 " counter(page) " 页　共 " counter(pages) " 页"; ${font} }
  }`;
}
