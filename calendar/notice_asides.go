package calendar

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file finds what a notice says besides days off and days worked, and reports it.

const (
	dayPattern  = `(?:\d{4}年)?(?:\d{1,2}月)?\d{1,2}日(?:\([^()]*\))?`
	daysPattern = dayPattern + `(?:(?:[、和至到]|[-—–~]+)` + dayPattern + `)*`
	otherDate   = `\d月\d{1,2}|\d{4}[-/.]\d{1,2}[-/.]\d|[一二三四五六七八九十]月[一二三四五六七八九十]+[日号]`
	adviceWords = `提倡|鼓励|建议|倡导|倡议|号召|推荐|希望|允许|有条件的|酌情|视情|自愿|自行|可以|可(?:安排|根据|结合|视|[在于\d]|放假|休|调休)`
)

var (
	noticeDay      = regexp.MustCompile(dayPattern)
	unreadableDate = regexp.MustCompile(otherDate)
	anyDate        = regexp.MustCompile(otherDate + `|\d日|除夕|[正腊]月|月初[一二三四五六七八九十]|农历.{1,2}月`)
	advicePattern  = regexp.MustCompile(adviceWords)
	adviceInside   = regexp.MustCompile(`\((?:[^()]|\([^()]*\))*(?:` + adviceWords + `)(?:[^()]|\([^()]*\))+\)`)
	orderPrefix    = regexp.MustCompile(`^.*(?:放假|[调补连]休|[上补]班|\d天)[,并]`)
	workAtEnd      = regexp.MustCompile(`(?:,` + daysPattern + `[上补]班|,共\d+天)+$`)
	notForAll      = regexp.MustCompile(
		`半天|[上下]午|妇女|青年|儿童|军人|学生|师生|学校|院校|小学|幼儿园|其他群众|族(?:干部|职工|群众|公民)`,
	)
	otherMatter = regexp.MustCompile(`作息|起[实执施]行|延长`)
	festivalDay = regexp.MustCompile(
		`^(?:其中)?(` + daysPattern + `)(?:过节|[是为系].*(?:` + festivalEnd + `|假日|除夕).*)$`,
	)
	backAtWork = regexp.MustCompile(`^[自从]?(` + dayPattern + `)(?:起|起?(?:正常|照常|恢复|开始))上班$`)
	offFirst   = regexp.MustCompile(`放假(?:(?:时间|日期)[为是]?:?|:)(` + daysPattern + `)(,共|$)`)
)

// cutAdvice splits a sentence of a holiday notice into its binding part (order) and the parts that are
// only recommendations.
func cutAdvice(sentence string) (order string, advised []string) {
	advised = adviceInside.FindAllString(sentence, -1)
	sentence = adviceInside.ReplaceAllString(sentence, "")
	at := advicePattern.FindStringIndex(sentence)
	if at == nil {
		return sentence, advised
	}
	order = orderPrefix.FindString(sentence[:at[0]])
	rest := sentence[len(order):]
	if work := workAtEnd.FindString(rest); !anyDate.MatchString(strings.TrimSuffix(rest, work)) {
		order, rest = order+work, strings.TrimSuffix(rest, work)
	}
	return order, append(advised, rest)
}

// cutMentions returns the sentence without the clauses that name a day but make it neither off nor worked: the
// festival's own day, and the weekday on which work resumes. It adds those clauses to s.mentions.
func (s *section) cutMentions(sentence string) (string, error) {
	clauses := splitClauses(sentence)
	var kept []string
	for i, clause := range clauses {
		m, resumes := festivalDay.FindStringSubmatch(clause), false
		if m == nil {
			m, resumes = backAtWork.FindStringSubmatch(clause), true
		}

		// In 「3月20日是肉孜节，放假1天」 the next clause is about the same day.
		nextGrantsDayOff := i+1 < len(clauses) && !noticeDay.MatchString(clauses[i+1]) &&
			strings.Contains(clauses[i+1], "放假")
		if m == nil || (!resumes && (grantsDayOff(clause) || nextGrantsDayOff)) {
			kept = append(kept, clause)
			continue
		}

		named := section{name: s.name, year: s.year}
		if err := named.readDays(m[1]); err != nil {
			return "", err
		}
		if resumes && isWeekend(named.pendingDays[0]) {
			kept = append(kept, clause)
			continue
		}

		s.mentions = append(s.mentions, mention{clause, named.pendingDays})
	}

	return strings.Join(kept, ","), nil
}

// mention is a clause that names days without making them off or worked.
type mention struct {
	text string
	days []Date
}

// splitClauses splits a sentence at the commas outside parentheses.
func splitClauses(sentence string) []string {
	var clauses []string
	depth, from := 0, 0
	for i, r := range sentence {
		switch {
		case r == '(':
			depth++
		case r == ')':
			depth = max(depth-1, 0)
		case r == ',' && depth == 0:
			clauses, from = append(clauses, sentence[from:i]), i+1
		}
	}
	return append(clauses, sentence[from:])
}

// hasUnreadDate reports whether a sentence has a date that section.readDays does not parse.
func hasUnreadDate(sentence string) bool {
	if !noticeDay.MatchString(sentence) {
		return anyDate.MatchString(sentence)
	}
	rest := noticeDay.ReplaceAllStringFunc(sentence, func(day string) string {
		_, remark, _ := strings.Cut(day, "(")
		return " " + remark
	})
	return unreadableDate.MatchString(rest) || slices.ContainsFunc(splitClauses(sentence), func(clause string) bool {
		return !noticeDay.MatchString(clause) && anyDate.MatchString(clause)
	})
}

// The notes about text that is left out. Each takes the text.
const (
	noteAdvice = "「%s」仅为提倡或建议，未记为放假。"
	noteUnread = "「%s」未读取。如涉及放假或上班日期的调整，请在年历上点选。"
	notePartly = "「%s」中有日期未读取，请对照年历核对。"
)

// noteUnreadText appends a warning to a.notes if text contains a date. note is the warning's format; its %s
// gets an excerpt of text.
func (a *arrangement) noteUnreadText(note, text string) {
	at := anyDate.FindStringIndex(text)
	if at == nil {
		return
	}
	const most = 60 // characters quoted on either side of the first date
	before, after := []rune(text[:at[0]]), []rune(text[at[0]:])
	if len(before) > most {
		before = append([]rune("……"), before[len(before)-most:]...)
	}
	if len(after) > most {
		after = append(after[:most], []rune("……")...)
	}
	a.notes = append(a.notes, fmt.Sprintf(note, fullWidth.Replace(string(before)+string(after))))
}

var fullWidth = strings.NewReplacer(",", "，", ":", "：", "(", "（", ")", "）")

// maxNotes is how many notes a notice gets; the rest are counted.
const maxNotes = 30

// limitNotes drops repeated notes in place, and replaces those beyond maxNotes with one note that says how
// many are omitted.
func limitNotes(notes []string) []string {
	seen := map[string]bool{}
	notes = slices.DeleteFunc(notes, func(n string) bool {
		again := seen[n]
		seen[n] = true
		return again
	})
	if more := len(notes) - maxNotes; more > 0 {
		return append(notes[:maxNotes], fmt.Sprintf("另有 %d 条提示未列出，请仅粘贴通知正文后重新读取。", more))
	}
	return notes
}
