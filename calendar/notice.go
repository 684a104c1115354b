package calendar

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The notice names a holiday, and says of days whether they are off or worked:
// 「二、春节：2月5日（农历除夕、周五）至13日（农历正月初八、周六）
// 放假调休，共9天。1月31日（周日）、2月14日（周日）上班。」
var (
	noticeYear    = regexp.MustCompile(`(\d{4})年(?:部分节假日安排|元旦、)`)
	noticeNumber  = regexp.MustCompile(`国办发(?:明电)?[〔\[(【]\d{4}[〕\])】]\d+号`)
	noticeWord    = regexp.MustCompile(`(?:(\d{4})年)?(?:(\d{1,2})月)?(\d{1,2})日(?:\(([^()]*)\))?|不放假|不上班|放假|补休|上班|补班|(?:调休|公休|休息|休假),|至|到|[-—–~]+|共(\d+)天`)
	noticeWeekday = regexp.MustCompile(`(?:周|星期)([一二三四五六日天])`)
)

// noticeExtension matches a whole sentence that extends a holiday: year and name in either of two orders, the new last
// day, and the day on which work resumes.
var noticeExtension = regexp.MustCompile(`^(?:.*(?:如下|通知):?)?` + numbering +
	`?(?:经[^,]*(?:批准|同意),)?(?:决定|现)?将?` +
	`(?:延长(?:(\d{4})年)?(\p{Han}+?)假期|(?:(\d{4})年)?(\p{Han}+?)假期延长)[至到](` + dayPattern + `)(?:,(` +
	dayPattern + `)起?(?:正常|恢复)?上班)?$`)

// transcribeNotice builds a year's table from the text of the State Council's holiday notice.
func transcribeNotice(text string) (Transcript, error) {
	text = joinLines(text)
	year := noticeYear.FindStringSubmatch(text)
	if year == nil {
		return Transcript{}, newError(CodeNotice,
			"未识别到年份，请连同标题「国务院办公厅关于……年部分节假日安排的通知」一并粘贴")
	}

	a := noticeParser{}
	a.year, _ = strconv.Atoi(year[1]) // four digits
	source := fmt.Sprintf("国务院办公厅关于%d年部分节假日安排的通知", a.year)
	if number := noticeNumber.FindString(text); number != "" {
		source += "（" + number + "）"
	} else {
		a.notes = append(a.notes, "未识别到文号，请在来源中补充。")
	}

	for _, p := range splitPassages(text) {
		if err := a.readPassage(p); err != nil {
			return Transcript{}, err
		}
	}

	if len(a.sections) == 0 {
		return Transcript{}, newError(CodeNotice,
			"未识别到放假安排：请粘贴通知全文，包括「一、元旦：」至「国庆节：」各条")
	}

	for _, s := range a.sections {
		if s.regional { // days that it shares with a national holiday belong to that one
			s.off = slices.Compact(slices.SortedFunc(slices.Values(s.off), Date.Compare))
			for _, other := range a.sections {
				if !other.regional {
					s.off, s.work = withoutDays(s.off, other.off), withoutDays(s.work, other.work)
				}
			}
		}
		a.addHoliday(s.name, s.off, s.work)
	}

	a.notes = limitNotes(a.notes)
	return a.toTranscript(source)
}

func withoutDays(days, others []Date) []Date {
	return slices.DeleteFunc(slices.Clone(days), func(d Date) bool { return slices.Contains(others, d) })
}

// noticeParser collects the holidays of a notice, passage by passage.
type noticeParser struct {
	arrangement
	sections []*section
}

// Limits far above any real notice.
const (
	maxHolidays    = 50
	maxHolidayDays = 366 // the most days of one holiday
)

// readPassage parses a passage as one holiday, adds it to a.sections, and adds notes about the dates that it
// leaves out. It passes the passage to readOtherSentences instead if it names no holiday of this year, or is
// tentative and repeats a holiday. An unreadable passage is an error, unless it is tentative or is a regional
// one that grants no day off.
func (a *noticeParser) readPassage(p passage) error {
	if p.name == "" || (p.year != "" && p.year != strconv.Itoa(a.year)) ||
		(p.tentative && a.findHoliday(p.name) != nil) {
		a.readOtherSentences(p.sentences)
		return nil
	}

	s := &section{name: p.name, year: a.year, regional: p.isRegional()}
	var asides arrangement
	rest, err := s.readSentences(p.sentences, &asides)
	switch {
	case err != nil && (p.tentative || (s.regional && !grantsDayOff(s.text))):
		a.readOtherSentences(p.sentences)
		return nil
	case err != nil:
		return err
	case len(a.sections) == maxHolidays:
		return newError(CodeNotice, "节日超过 %d 个：请仅粘贴一年的通知", maxHolidays)
	}

	a.sections = append(a.sections, s)
	if s.regional {
		a.notes = append(a.notes, fmt.Sprintf(
			"「%s」含有全国统一节日以外的假期，已记为放假：请核对本地是否适用，并在来源中补充本地的通知。", s.name,
		))
	}

	a.notes = append(a.notes, asides.notes...)
	a.readOtherSentences(rest)
	return nil
}

// readOtherSentences applies each sentence that extends a holiday, and warns in a.notes of every other one
// that contains a date.
func (a *noticeParser) readOtherSentences(sentences []string) {
	for _, sentence := range sentences {
		if a.applyExtension(sentence) {
			continue
		}
		order, advised := cutAdvice(sentence)
		a.noteUnreadText(noteUnread, order)
		for _, text := range advised {
			a.noteUnreadText(noteAdvice, text)
		}
	}
}

// findHoliday returns the holiday already read that has that name, also within a joint name such as
// 国庆节、中秋节, or nil.
func (a *noticeParser) findHoliday(name string) *section {
	for _, s := range a.sections {
		if s.name == name || slices.Contains(strings.Split(s.name, "、"), name) {
			return s
		}
	}
	return nil
}

// applyExtension applies a sentence that moves the last day of a holiday already read. It returns false and changes
// nothing unless the sentence is unambiguously such an extension.
func (a *noticeParser) applyExtension(sentence string) bool {
	m := noticeExtension.FindStringSubmatch(sentence)
	if m == nil {
		return false
	}

	s, days := a.findHoliday(m[2]+m[4]), section{year: a.year}
	year := m[1] + m[3]
	if s == nil || (year != "" && year != strconv.Itoa(a.year)) || days.readDays(m[5]+"、"+m[6]) != nil {
		return false
	}

	last, end := slices.MaxFunc(s.off, Date.Compare), days.pendingDays[0]
	n := last.DaysUntil(end)
	if n < 1 || n > maxBreakDays || end.Year != a.year ||
		(len(days.pendingDays) > 1 && days.pendingDays[1] != end.AddDays(1)) {
		return false
	}

	var added []Date
	for d := last.AddDays(1); !d.After(end); d = d.AddDays(1) {
		added = append(added, d)
	}
	for _, other := range a.sections {
		if len(withoutDays(added, other.off)) < len(added) {
			return false
		}
	}

	s.off = append(s.off, added...)
	note := fmt.Sprintf("%s假期已按后续通知延长至%s", s.name, end.Short())
	for _, other := range a.sections {
		for _, d := range other.work {
			if slices.Contains(added, d) {
				note += "，" + d.Short() + "不再上班"
			}
		}
		other.work = withoutDays(other.work, added)
	}

	if len(days.pendingDays) > 1 && isWeekend(days.pendingDays[1]) && !slices.Contains(s.work, days.pendingDays[1]) {
		s.work = append(s.work, days.pendingDays[1])
	}
	a.notes = append(a.notes, note+"。请在来源中补充该通知。")
	return true
}

// section is what the notice says of one holiday.
type section struct {
	name          string
	year          int
	regional      bool
	joined        bool   // 连休: the stated number of days may include a weekend
	text          string // the binding sentences, without recommendations
	mentions      []mention
	off, work     []Date
	pendingDays   []Date // days not yet declared off or worked
	inRange       bool   // the next date ends a range
	maybeOff      int    // how many pending days are followed by a word that may mean a day off
	lastGroupSize int    // how many days were last declared off or worked together
}

func (s *section) errorf(format string, args ...any) error {
	return newError(CodeNotice, "「%s」一条无法识别：%s。请核对通知原文，或在年历上直接点选",
		s.name, fmt.Sprintf(format, args...))
}

// maxHolidayGap is how many days a further day off may lie from the holiday's others.
const maxHolidayGap = 7

// readSentences parses this holiday's days into s, and returns the rest from the first unrelated sentence on. It
// reports skipped text in asides.notes. It refuses a holiday without days off, a day neither off nor worked, and a day
// off that is far from the others.
func (s *section) readSentences(sentences []string, asides *arrangement) (rest []string, err error) {
	s.joined = strings.Contains(strings.Join(sentences, ""), "连休")
	for i, sentence := range sentences {
		order, advised := cutAdvice(sentence)
		if len(s.off) > 0 && len(s.pendingDays) == 0 && s.isUnrelated(order) {
			rest = sentences[i:]
			break
		}

		for _, text := range advised {
			asides.noteUnreadText(noteAdvice, text)
		}
		if (notForAll.MatchString(order) && (s.regional || len(s.off) > 0)) ||
			(s.regional && notForAll.MatchString(s.name)) {
			asides.noteUnreadText(noteUnread, order)
			continue
		}

		s.text += order
		if order, err = s.cutMentions(order); err != nil {
			return nil, err
		}
		if hasUnreadDate(order) {
			asides.noteUnreadText(notePartly, order)
		}

		if err := s.readDays(order); err != nil {
			return nil, err
		}
	}

	switch {
	case len(s.pendingDays) > 0:
		return nil, s.errorf("未注明%s为放假或上班", s.pendingDays[0].Short())
	case len(s.off) == 0:
		return nil, s.errorf("缺少放假日期")
	}

	for i, d := range s.off {
		if i > 0 && s.isDistant(d, s.off[:i]) {
			return nil, s.errorf("%s与其他放假日相隔过远，且未注明所属节日", d.Short())
		}
	}

	for _, m := range s.mentions {
		if len(withoutDays(m.days, s.off)) > 0 {
			asides.noteUnreadText(noteUnread, m.text)
		}
	}

	return rest, nil
}

// isUnrelated reports whether a sentence is about something else: another matter, or days off that are
// not this holiday's.
func (s *section) isUnrelated(sentence string) bool {
	if otherMatter.MatchString(sentence) && noticeDay.MatchString(sentence) {
		return true
	}
	next := section{year: s.year}
	if next.readDays(sentence) != nil || len(next.off) == 0 {
		return false
	}
	name := nationalHoliday.ReplaceAllString(noticeDay.ReplaceAllString(sentence, ""), "")
	return otherFestival.MatchString(strings.ReplaceAll(name, s.name, "")) || s.isDistant(next.off[0], s.off)
}

// isDistant reports whether day is more than maxHolidayGap days from all of others. It is false if s.name joins
// several holidays.
func (s *section) isDistant(day Date, others []Date) bool {
	return !strings.ContainsAny(s.name, "、和及与") &&
		!slices.ContainsFunc(others, func(d Date) bool {
			return max(d.DaysUntil(day), day.DaysUntil(d)) <= maxHolidayGap
		})
}

var otherFestival = regexp.MustCompile(`\p{Han}` + festivalEnd + `(?:$|[^假日])`)

// readDays adds a sentence's dates to s.off or s.work as the words after them say; undecided dates stay in
// s.pendingDays. It refuses invalid dates, a stated total that does not match, and negations such as 不放假.
func (s *section) readDays(body string) error {
	body = offFirst.ReplaceAllString(body, "${1}放假$2")
	for _, m := range noticeWord.FindAllStringSubmatch(body, -1) {
		var err error
		switch word := m[0]; {
		case m[3] != "":
			err = s.addDay(m)
		case m[5] != "":
			if n, _ := strconv.Atoi(m[5]); len(s.pendingDays) == 0 && n != s.lastGroupSize && !s.joined {
				err = s.errorf("原文为共 %s 天，实际为 %d 天", m[5], s.lastGroupSize)
			}
		case word == "放假" || word == "补休":
			s.off = s.takePendingDays(s.off)
		case strings.HasSuffix(word, ","): // 「4月16日调休，4月18日上班」 is not about two worked days
			s.maybeOff = len(s.pendingDays)
		case word == "上班" || word == "补班":
			if s.maybeOff > 0 && len(s.pendingDays) > s.maybeOff {
				return s.errorf("未注明%s为放假或上班", s.pendingDays[0].Short())
			}
			s.work = s.takePendingDays(s.work)
		case word == "不放假" || word == "不上班":
			err = s.errorf("含有「%s」字样", word)
		default:
			s.inRange = len(s.pendingDays) > 0
		}

		if err != nil {
			return err
		}
		if len(s.pendingDays)+len(s.off)+len(s.work) > maxHolidayDays {
			return s.errorf("天数超过 %d 天", maxHolidayDays)
		}
	}
	return nil
}

// takePendingDays returns days with s.pendingDays appended. It clears s.pendingDays, and saves a non-zero count
// in s.lastGroupSize.
func (s *section) takePendingDays(days []Date) []Date {
	if len(s.pendingDays) > 0 {
		s.lastGroupSize = len(s.pendingDays)
	}
	days = append(days, s.pendingDays...)
	s.pendingDays = nil
	s.inRange = false
	s.maybeOff = 0
	return days
}

// maxBreakDays is more days than a holiday ever had: a longer span is a mistake.
const maxBreakDays = 31

// addDay appends the date in m, a match of noticeWord, to s.pendingDays; if s.inRange, it appends every day up to that
// date. Year and month default to those of the last pending day. It refuses an invalid date, a wrong weekday, and a
// reversed or overlong range.
func (s *section) addDay(m []string) error {
	d := Date{Year: s.year}
	if n := len(s.pendingDays); n > 0 {
		d = s.pendingDays[n-1]
	}
	if m[1] != "" {
		d.Year, _ = strconv.Atoi(m[1])
	}
	if m[2] != "" {
		month, _ := strconv.Atoi(m[2])
		d.Month = time.Month(month)
	}

	d.Day, _ = strconv.Atoi(m[3])
	if !d.Valid() {
		return s.errorf("日期「%s」不存在", m[0])
	}
	w := noticeWeekday.FindStringSubmatch(m[4])
	if w != nil && !strings.HasSuffix(weekdays[d.Weekday()], strings.Replace(w[1], "天", "日", 1)) {
		return s.errorf("%s误写为%s", d.Short(), w[0])
	}
	if !s.inRange {
		s.pendingDays = append(s.pendingDays, d)
		return nil
	}

	s.inRange = false
	first := s.pendingDays[len(s.pendingDays)-1]
	if n := first.DaysUntil(d); n < 1 || n > maxBreakDays {
		return s.errorf("%s至%s", first.Short(), d.Short())
	}

	for next := first.AddDays(1); !next.After(d); next = next.AddDays(1) {
		s.pendingDays = append(s.pendingDays, next)
	}
	return nil
}
