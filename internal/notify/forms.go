package notify

import (
	"cmp"
	"html"
	"strings"

	"gongzhi/internal/procedure/plaintext"
)

// This file renders a Letter, the plain text of a notification, for mail and for the chat robots of WeCom (企业微信),
// DingTalk (钉钉) and Feishu (飞书). All escaping is done here, so that markup in a name is never interpreted.

// HTML renders the letter as the HTML part of an email. link may be empty.
func (l Letter) HTML(link string) string {
	var b strings.Builder
	b.WriteString("<p>" + strings.ReplaceAll(html.EscapeString(l.Text), "\n", "<br>\n") + "</p>\n")
	if link != "" {
		b.WriteString(`<p><a href="` + html.EscapeString(link) + `">` + linkText(link) + "</a></p>\n")
	}
	return b.String()
}

// linkText returns the words of a link, which leads to a case or to another page, such as an incident.
func linkText(link string) string {
	if strings.Contains(link, "/cases/") {
		return "打开办件"
	}
	return "查看详情"
}

// PlainText renders the letter as the text part of an email.
func (l Letter) PlainText(link string) string {
	if link == "" {
		return l.Text + "\n"
	}
	return l.Text + "\n\n" + link + "\n"
}

// markupEscaper replaces the characters that robots interpret (the Markdown of 企业微信 and 钉钉, and the mention tags
// of 飞书) by their full-width forms, because the robots treat backslashes differently. A name then never becomes a
// link or a mention.
var markupEscaper = strings.NewReplacer(
	"<",
	"＜",
	">",
	"＞",
	"[",
	"［",
	"]",
	"］",
	"(",
	"（",
	")",
	"）",
	"*",
	"＊",
	"_",
	"＿",
	"`",
	"｀",
	"#",
	"＃",
	"!",
	"！",
	"@",
	"＠",
	"~",
	"～",
	"|",
	"｜",
	"\\",
	"＼",
)

// maxMarkdown is in characters: 企业微信 takes 4096 bytes.
const maxMarkdown = 1000

// Markdown renders the letter for a chat robot, with markup escaped, the text cut to maxMarkdown, and link
// unless it is empty.
func (l Letter) Markdown(link string) string {
	text := "**" + markupEscaper.Replace(l.Subject) + "**\n\n" +
		strings.ReplaceAll(markupEscaper.Replace(plaintext.Truncate(l.Text, maxMarkdown)), "\n", "\n\n")
	if link != "" {
		text += "\n\n[" + linkText(link) + "](" + link + ")"
	}
	return text
}

// Chat renders the subject, the text and link (unless empty) for a chat robot as plain text, with markup
// characters made full-width.
func (l Letter) Chat(link string) string {
	text := markupEscaper.Replace(l.Subject) + "\n" + markupEscaper.Replace(l.Text)
	if link != "" {
		text += "\n\n" + link
	}
	return text + "\n"
}

// Short returns the letter's text for an SMS: on one line, without the subject, and cut to 300 characters.
func (l Letter) Short() string {
	return plaintext.Truncate(strings.ReplaceAll(cmp.Or(l.SMSText, l.Text), "\n", " "), 300)
}
