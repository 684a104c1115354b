package calendar

import (
	"regexp"
	"strings"
	"unicode"
)

// This file divides a notice into passages, one for each holiday that it names.

const (
	nationalName = `(?:元旦节?|春节|清明节?|劳动节|端午节?|中秋节?|国庆节?)`
	numbering    = `(?:[一二三四五六七八九十]+[、.]|\d{1,2}[、.]|\([一二三四五六七八九十\d]+\))`
	quotes       = `“”"「」`
	festivalEnd  = `(?:节|元旦|新年|[历族]年|三月三|纪念日)`
)

var (
	nationalHoliday = regexp.MustCompile(nationalName)
	nationalTail    = regexp.MustCompile(nationalName + `(?:[、和]` + nationalName + `)*$`)
	festival        = regexp.MustCompile(festivalEnd + `(?:$|[、和及与暨])`)
	numberedItem    = regexp.MustCompile(`^` + numbering)
	lineHeading     = regexp.MustCompile(`^(?:[一二三四五六七八九十]+、|[\p{Han}、()` + quotes + `]{2,30}:)`)
	sentenceEnd     = regexp.MustCompile(`[。;!?]`)
	signature       = regexp.MustCompile(
		`(办公厅|办公室|政府|国务院|委员会)\d{4}年\d{1,2}月\d{1,2}日($|[^(至到放补上起是为休调不全、,:~—–-])`,
	)
	afterName = regexp.MustCompile(
		`(?:\([^()]*\))?(?:期间|假期)?的?(?:放假)?(?:调休)?(?:时间|日期)?(?:安排)?(?:如下|为)?$`,
	)
	beforeName = regexp.MustCompile(`^.*(?:上班|补班|放假|[调补连]休|通知|安排|如下|\d[天日号年]|(?:^|[^月])[一二三四五六七八九十]、|\d、|[^\p{Han}、·` +
		quotes + `])`)
	connective    = regexp.MustCompile(`^(?:即|其中|另外?|此外|具体|备?注|附|共计?|全体.*)$|说明|提[醒示]|注意|补充`)
	inlineHeading = regexp.MustCompile(`^(.*如下:)?(?:` + numbering + `|另外?,|此外,)?(?:(\d{4})年)?([\p{Han}、` +
		quotes + `]{0,16}?` + festivalEnd + `[` + quotes +
		`]?)(?:期间|假期)?,?((?:放假(?:时间|日期)?)?(?:\d+天,即?)?[为是于从自]?\d+[年月].*|放假\d+天$)`)
	yearBeforeName = regexp.MustCompile(`(\d{4})年$`)
	nextInSentence = regexp.MustCompile(
		`(放假|[调补连]休|[上补]班|\d天),?([\p{Han}` + quotes + `]{1,8}?` + festivalEnd + `[` + quotes + `]?\d+[年月])`,
	)
	withoutQuotes = strings.NewReplacer("“", "", "”", "", `"`, "", "「", "", "」", "")
)

// afterHolidays begins the rest of the notice, which is about other things.
const afterHolidays = "节假日期间"

// passage is a run of sentences about one holiday, or about none if it has no name.
type passage struct {
	name string
	year string // where the heading has one
	// not an entry of the notice's list: if it cannot be read, it is reported and the notice is not refused
	tentative bool
	sentences []string
}

// isRegional reports whether the passage's name includes a holiday that is not a national one.
func (p passage) isRegional() bool {
	return strings.Trim(nationalHoliday.ReplaceAllString(p.name, ""), "、和及与暨") != ""
}

// normalizeText removes white space and converts full-width ASCII characters to half-width.
func normalizeText(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r) || unicode.Is(unicode.Cf, r):
			return -1
		case r >= '！' && r <= '～':
			return r - '！' + '!'
		}
		return r
	}, text)
}

// joinLines normalizes a text into one line. Copied text breaks lines anywhere, so a break ends a sentence only
// before a heading.
func joinLines(text string) string {
	var b strings.Builder
	last := ""
	for line := range strings.Lines(text) {
		if line = normalizeText(line); line == "" {
			continue
		}
		if lineHeading.MatchString(line) && !continuesLine(last, line) {
			b.WriteString("。")
		}
		b.WriteString(line)
		last = line
	}
	return b.String()
}

// continuesLine reports whether line only looks like a heading, and in fact continues a holiday's name or a date
// from the line before.
func continuesLine(last, line string) bool {
	label, _, _ := strings.Cut(line, ":")
	return strings.HasSuffix(last, "、") || len(nationalTail.FindString(last+label)) > len(label) ||
		(!numberedItem.MatchString(line) && (strings.HasSuffix(last, "日") || strings.HasSuffix(last, ")")))
}

// splitPassages divides a normalized text into passages. The closing paragraph and a signature end the list of
// holidays; the signature's date is dropped.
func splitPassages(text string) []passage {
	text = signature.ReplaceAllString(text, "$1\n$2")
	text = strings.ReplaceAll(text, afterHolidays, "\n"+afterHolidays)
	text = nextInSentence.ReplaceAllStringFunc(text, func(found string) string {
		if advicePattern.MatchString(found) || strings.Contains(found, "与") {
			return found
		}
		return nextInSentence.ReplaceAllString(found, "$1。$2")
	})

	var all []passage
	listed := false
	for block := range strings.SplitSeq(text, "\n") {
		closed := listed
		all = append(all, passage{})
		for _, sentence := range sentenceEnd.Split(block, -1) {
			before, p, body := headingInSentence(sentence)
			if p.name != "" && !strings.Contains(all[len(all)-1].name, p.name) {
				all = append(all, passage{sentences: []string{before}}, p)
				sentence = body
			}

			parts := strings.Split(sentence, ":")
			from := 0 // the first part that no passage has yet
			keep := func(parts []string) {
				p := &all[len(all)-1]
				p.sentences = append(p.sentences, strings.Join(parts, ":"))
			}

			for i := range len(parts) - 1 {
				before, p := parseHeading(parts[i], parts[i+1], closed)
				if p.name == "" {
					continue
				}
				parts[i] = before
				keep(parts[from : i+1])
				all = append(all, p)
				from = i + 1
				listed = listed || !p.tentative
			}

			keep(parts[from:])
		}
	}

	return all
}

// headingInSentence finds a holiday's name in a sentence such as 「肉孜节3月20日放假」. It returns a tentative passage
// for the holiday, and the text before and after the name. If it finds no name, all results are empty.
func headingInSentence(sentence string) (before string, p passage, body string) {
	m := inlineHeading.FindStringSubmatch(sentence)
	if m == nil || !strings.Contains(m[4], "放假") || advicePattern.MatchString(m[1]+m[3]) {
		return "", passage{}, ""
	}
	return m[1], passage{name: withoutQuotes.Replace(m[3]), year: m[2], tentative: true}, m[4]
}

// parseHeading parses label, the text before a colon, as a holiday's heading; body is the text after the colon. It
// returns the text before the holiday's name and a new passage, which has no name if label is no heading. closed means
// that the notice's list of holidays has ended, so that most further headings are only tentative.
func parseHeading(label, body string, closed bool) (before string, p passage) {
	label = label[:afterName.FindStringIndex(label)[0]]
	before = beforeName.FindString(label)
	p.name = withoutQuotes.Replace(label[len(before):])
	if tail := nationalTail.FindString(p.name); tail != "" && !festival.MatchString(strings.TrimSuffix(p.name, tail)) {
		p.name = tail
	}

	switch {
	case p.name == "" || advicePattern.MatchString(label) || connective.MatchString(p.name):
		return "", passage{}
	case !p.isRegional():
		// A title such as 「调整劳动节放假安排如下：」 below the list names a national holiday again.
		p.tentative = closed && !numberedItem.MatchString(before) && label != p.name
	case festival.MatchString(p.name) || numberedItem.MatchString(before) || (grantsDayOff(body) && !closed):
		p.tentative = closed
	default:
		return "", passage{}
	}

	if m := yearBeforeName.FindStringSubmatch(before); m != nil {
		p.year = m[1]
	}
	return before, p
}

// grantsDayOff reports whether a text has a date and the word 放假 or 补休.
func grantsDayOff(text string) bool {
	return noticeDay.MatchString(text) && (strings.Contains(text, "放假") || strings.Contains(text, "补休"))
}
