package spreadsheet

import (
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/slicex"
)

// Most of the columns that an import does not use only describe their rows. This file finds the headings and values
// in them which suggest that a row should not be imported ("does not count"), for example because the person has died
// or moved away.

// speaksAgainstRow reports whether a text in an unused column suggests that its row does not count in
// this kind of table.
func (s Spec) speaksAgainstRow(text string) bool {
	if s.Columns[s.Subject].Kind == Prose && !s.Custom { // an item of work may be about deaths or minors
		return withdrawnText.MatchString(text) || (goneText.MatchString(text) && isPlainAlarm(text))
	}
	return alarmsInAnyTable(text) || s.isUnfit(text)
}

// mayListHomes reports whether the table is a voter list or a district's own register, as opposed to a table of staff
// or of work.
func (s Spec) mayListHomes() bool { return len(s.Place) > 0 || s.Custom }

func (s Spec) isUnfit(text string) bool { return s.Unfit != nil && s.Unfit.MatchString(text) }

// hasOpinion reports whether a text has one of Spec.Opinions.
func (s Spec) hasOpinion(text string) bool {
	return slices.ContainsFunc(s.Opinions, func(word string) bool { return strings.Contains(text, word) })
}

// isOpinion reports whether a value of c is the opinion of a person on the voter list.
func (s Spec) isOpinion(c *contents, value string) bool {
	// 审议 (deliberation) is done by the voters themselves, so it is not a review.
	isReview := strings.ContainsAny(c.key, "审核") && !strings.Contains(c.key, "审议")
	return !isReview && (s.hasOpinion(c.key) || s.hasOpinion(value))
}

// relevantClauses returns a remark without the clauses that give an opinion or are about a phone: 不参加出资, 电话有误.
func (s Spec) relevantClauses(text string) string {
	clauses := slices.DeleteFunc(strings.FieldsFunc(text, unicode.IsPunct), func(clause string) bool {
		begins := func(head string) bool { return strings.HasPrefix(clause, head) && withdrawnText.MatchString(clause) }
		isAboutPhone := func(c Column) bool { return c.Kind == Phone && slices.ContainsFunc(c.Also, begins) }
		return s.hasOpinion(clause) || slices.ContainsFunc(s.Columns, isAboutPhone)
	})
	return strings.Join(clauses, "，")
}

// isPlainAlarm reports whether a text says little besides its alarming word: 已过户, 不予保留.
func isPlainAlarm(text string) bool {
	return slicex.Count([]rune(alarmingText.ReplaceAllString(text, "")), isHan) <= 2
}

// statesFact reports whether a text has an alarming word that cannot be an opinion, as a refusal or a
// call to cancel can.
func statesFact(text string) bool {
	return alarmsInAnyTable(strings.ReplaceAll(withdrawnText.ReplaceAllString(text, ""), "不参加", ""))
}

// isDeathInHousehold reports whether a longer remark on a household tells of a death, and not of its head's:
// 老伴去世，独居. The household still counts.
func (s Spec) isDeathInHousehold(text string) bool {
	subject := s.Columns[s.Subject]
	if !strings.Contains(subject.Head, "代表") {
		return false
	}
	at := deathText.FindStringIndex(text)
	if at == nil || alarmsInAnyTable(deathText.ReplaceAllString(text, "")) {
		return false
	}
	who, _, _ := strings.Cut(text[:at[0]], "已")
	namesHead := affirmingText.MatchString(who) ||
		slices.ContainsFunc(subject.Also, func(head string) bool { return strings.Contains(who, head) })
	return slicex.Count([]rune(who), isHan) > 1 && !namesHead && !strings.ContainsAny(who, "年月因")
}

// askAlarmingValues asks about each value of c, a column of b, that plainly says that its row does not count. A longer
// remark that only has such a word marks its row.
func (f *finder) askAlarmingValues(m *remark, b *block, c *contents) {
	asked, marked := map[string]bool{}, map[string]bool{}
	for _, v := range c.values {
		switch {
		case !f.spec.speaksAgainstRow(v):
		case f.spec.isDeathInHousehold(v):
			marked[v] = true
		case goneText.MatchString(v), f.spec.isUnfit(v) && f.mayDescribeSubject(b, c):
			asked[v] = true
		case alarmsInAnyTable(f.spec.relevantClauses(v)):
			asked[v], marked[v] = isPlainAlarm(v), !f.spec.isOpinion(c, "") || statesFact(v)
		default:
			marked[v] = statesFact(v)
		}
	}

	f.askEachValueAs(m, c, func(v string) bool { return asked[v] }, func(v string) Question {
		if f.spec.onlyWishesToMove(c, v) {
			return Question{Default: keep}
		}
		return Question{}
	})
	f.askEachValue(m, c, func(v string) bool { return marked[v] }, keep)
}

// onlyWishesToMove reports whether a remark in c has its alarming words only in wishes, or about
// things: 楼下杂物请搬走.
func (s Spec) onlyWishesToMove(c *contents, text string) bool {
	isWish := func(clause string) bool {
		at := movingText.FindStringIndex(clause)
		if at == nil || strings.ContainsAny(clause, "已了") ||
			s.speaksAgainstRow(movingText.ReplaceAllString(clause, "")) {
			return false
		}
		isInColumnOfWishes := wishHeading.MatchString(c.key) && !isPlainAlarm(clause)
		return wishText.MatchString(clause[:at[0]]) || thingText.MatchString(clause) || isInColumnOfWishes
	}

	clauses := slicex.Filter(strings.FieldsFunc(text, unicode.IsPunct), s.speaksAgainstRow)
	return len(clauses) > 0 && slicex.Count(clauses, isWish) == len(clauses)
}

// askCountingValues asks about each undecided value of c that speaks of a departure, and marks the rows of the others
// that speak of whether they count.
func (f *finder) askCountingValues(m *remark, c *contents) {
	if c.kind != Text {
		return
	}
	abstains := func(v string) bool { return strings.Contains(v, "弃") }
	found := map[string]bool{}
	for _, v := range c.values {
		if countingText.MatchString(v) && countingText.MatchString(f.spec.relevantClauses(v)) {
			found[v] = true
		}
	}
	f.askEachValue(m, c, func(v string) bool { return found[v] && leavingText.MatchString(v) }, "")
	f.askEachValue(m, c, func(v string) bool { return found[v] && (!f.spec.isOpinion(c, "") || !abstains(v)) }, keep)
}

// mayDescribeSubject reports whether c may say what the person of a row is. Beside 业主姓名, a column of 自住 and 租户
// describes the home.
func (f *finder) mayDescribeSubject(b *block, c *contents) bool {
	names := b.columns[f.spec.Subject]
	isInHeading := func(word string) bool { return len(names) > 0 && strings.Contains(b.columnKey(names[0]), word) }
	isInColumn := func(word string) bool { return c.count[word] > 0 }
	return remarkHeading.MatchString(c.head.key()) || slices.ContainsFunc(f.spec.Standing, isInColumn) ||
		!slices.ContainsFunc(f.spec.Standing, isInHeading)
}

// holdsOpinions reports whether c says what the people of a roll think. A reviewer's 不同意 is about them, and
// is no such opinion.
func (s Spec) holdsOpinions(c *contents) bool {
	return slices.ContainsFunc(c.values, func(v string) bool { return s.isOpinion(c, v) })
}

// isCheck reports whether c has the results of a check, or says with yes and no whether something has changed.
func (c *contents) isCheck() bool {
	namesCheck := func(part string) bool { return checkHeading.MatchString(foldHeading(part)) }
	return slices.ContainsFunc(c.head, namesCheck) || (c.isYesOrNo() && changeText.MatchString(c.key))
}

// isSurvey reports whether c has what the people of a poll's roll think or confirm, or the results of something that is
// no check: 走访结果.
func (s Spec) isSurvey(c *contents) bool {
	of, isResult := strings.CutSuffix(c.key, "结果")
	isOwnWord := slices.Contains(s.Standing, strings.TrimSuffix(c.key, "确认"))
	return s.holdsOpinions(c) || isOwnWord ||
		(s.Opinions != nil && isResult && of != "" && !checkHeading.MatchString(of))
}

// isYesOrNo reports whether most values of c are ticks, crosses or their words.
func (c *contents) isYesOrNo() bool {
	return c.isMostly(func(v string) bool { return isMark(v, yesMarks+" "+noMarks) })
}
