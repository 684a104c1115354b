package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file defines the documents that follow a completed election: the winners' certificates, the form that files
// the result with the street (the subdistrict office), and the list for the handover to the new committee.

// Elected is a person whom the case has elected.
type Elected struct {
	Name      string    `doc:"姓名,required" help:"当选人姓名"`
	Office    string    `doc:"职务,required" help:"主任、副主任或委员"`
	Serial    string    `doc:"证书编号" help:"办件编号加顺序号"`
	Day       time.Time `doc:"当选日期" help:"当选时的投票日期；有投票站改期投票的，取最后一个投票日"`
	Dated     time.Time `doc:"成文日期" help:"更正后当选的，为更正的日期；其他人与本文书的成文日期相同"`
	Round     string    `doc:"当选轮次" help:"如：选举、另行选举"`
	Votes     int64     `doc:"得票" help:"当选时所得的赞成票数"`
	WriteIn   bool      `doc:"另选他人" help:"当选人不是该次投票的候选人"`
	Sex       string    `doc:"性别" help:"未登记时为空"`
	Born      string    `doc:"出生年月" help:"未登记或打印人无权查看时为空"`
	Education string    `doc:"文化程度" help:"未登记时为空"`
	Party     string    `doc:"政治面貌" help:"未登记时为空"`
	PartyPost string    `doc:"党组织职务" help:"书记、副书记或委员；未任职或未确认时为空"`
}

// NewCommittee is the outcome of an election, as certificates and the filing form state it.
type NewCommittee struct {
	Succession
	Members []Elected `doc:"当选人,required" help:"按主任、副主任、委员的顺序排列"`
}

// handoverList is a NewCommittee whose template need not name the people.
type handoverList struct {
	Succession
	Members []Elected `doc:"当选人" help:"按主任、副主任、委员的顺序排列"`
}

// Succession holds the placeholders of an election's outcome other than the elected people.
type Succession struct {
	Heading
	Chair   string    `doc:"选举委员会主任" help:"主任的姓名；未登记选举委员会成员时为空"`
	Body    string    `doc:"本届" help:"如：槐荫社区第 7 届居民委员会；补选时不注明届次"`
	Term    string    `doc:"任期" help:"如：任期五年；补选时为任期至本届居民委员会任期届满为止"`
	Street  string    `doc:"街道" help:"备案和发证的街道，使用当时的名称；备案前为社区所在街道"`
	Filed   time.Time `doc:"备案日期" help:"街道备案的日期；备案前为空"`
	Mode    string    `doc:"投票人" help:"全体有选举权的居民、每户派代表或居民代表"`
	Seats   int64     `doc:"应选人数" help:"各职务合计"`
	Count   int       `doc:"当选人数" help:"各职务合计"`
	Ballots []string  `doc:"各次投票" help:"每次投票一段：日期、人数和选票，以及作废的票箱、重新投票的投票站"`
	Remarks []string  `doc:"说明" help:"如：当选无效的人员"`
	// Removals name no voters, because more people may print these papers than may read the roll.
	Removals []string `doc:"名单变动" help:"退出名单或丧失当选资格的被提名人，每人一段；以及选民名单公布后的人数变动"`
	// HandoverDays is the period for the handover (art. 25).
	HandoverDays int64 `doc:"移交期限" help:"新一届居民委员会产生后完成移交的期限（日）"`
}

// finalResultFact returns a fact dated at the confirmation of the last result, if that result is valid and requires no
// further ballot. Otherwise it returns an undated fact that says what is awaited.
func finalResultFact(all []confirmedResult) elections.Fact {
	n := len(all)
	if n > 0 && all[n-1].State == rules.ElectionValid &&
		(all[n-1].Next == rules.NextCompleted || all[n-1].Next == rules.NextMayRest) {
		return elections.Fact{At: all[n-1].At}
	}
	return elections.Fact{WaitsFor: "监票人确认最后一次投票的结果后"}
}

// newCommittee returns the template data of the elected committee, without members whom rulings unseat. all must not be
// empty. at is the documents' date, and selects the names of the community, the street and the election committee's
// chair.
func (e election) newCommittee(all []confirmedResult, rulings elections.Rulings, at time.Time) NewCommittee {
	c := NewCommittee{
		Succession: Succession{
			Heading:      e.heading(at),
			Chair:        e.Chairs.At(at),
			Filed:        e.Filed.At,
			Mode:         e.Election.Mode.Label(),
			HandoverDays: e.Figures["handover"],
		},
	}

	c.Body = fmt.Sprintf("%s第 %d 届居民委员会", c.Community, e.Term)
	c.Term = "任期" + formatYearsInChinese(e.Figures["term"])
	if e.kase.Kind == kindByElection {
		c.Body, c.Term = c.Community+"居民委员会", "任期至本届居民委员会任期届满为止"
	}

	street := cmp.Or(e.FiledBy, e.kase.Units[e.Community].Parent)
	c.Street = e.kase.UnitName(street, at)
	if strings.HasSuffix(c.Street, "街道") {
		c.Street += "办事处"
	}

	c.Seats = slicex.Sum(e.Election.Contests, func(contest rules.Contest) int64 { return contest.Seats })
	for i, a := range all {
		if !slices.ContainsFunc(all[i+1:], func(later confirmedResult) bool { return later.Ballot == a.Ballot }) {
			a.Voters = rulings.TrueVoters(a.Voters)
			c.Ballots = append(c.Ballots, a.summary()+strings.Join(a.result.Incidents, ""))
		}
	}

	last := all[len(all)-1]
	reseated := slicex.Map(all, func(a confirmedResult) confirmedResult { return a.afterRulings(rulings) })
	for i, seat := range last.winners() {
		winner := rules.Seated{Name: rulings.TrueWinner(seat.Name), Office: seat.Office}
		if rulings.Unseats(winner.Name) { // the others keep their numbers
			continue
		}

		m := e.describeWinner(reseated, winner)
		recounted, seatedAt := rulings.Seating(m.Name)
		m.Votes = cmp.Or(recounted, m.Votes)
		m.Dated = cmp.Or(seatedAt, at)
		m.Serial = fmt.Sprintf("%s-%02d", e.kase.Number, i+1)
		if m.Name != seat.Name { // the number of the withdrawn certificate is not used again
			m.Serial = fmt.Sprintf("%s-%02d", e.kase.Number, len(last.winners())+i+1)
		}
		c.Members = append(c.Members, m)
	}

	if len(last.result.Barred) > 0 {
		c.Remarks = append(c.Remarks, strings.Join(last.result.Barred, "、")+"当选无效。")
	}
	if gone := e.retiredWinners(all); len(gone) > 0 {
		c.Remarks = append(c.Remarks, strings.Join(gone, "、")+"得票达到当选票数，但已不是候选人，不计入当选。")
	}
	if open := last.describeOpenSeats(); open != "" {
		c.Remarks = append(c.Remarks, "暂缺"+open+"。")
	}

	c.Count, c.Remarks = len(c.Members), append(c.Remarks, rulings.DescribeChanges()...)
	return c
}

// noteFilingBefore leaves the street's signature open if the street has filed the result before it was changed.
func (c *NewCommittee) noteFilingBefore(changed time.Time) {
	if !c.Filed.IsZero() && c.Filed.Before(changed) {
		c.Remarks = append(c.Remarks, "原结果已于"+calendar.DateOf(c.Filed).Long()+"备案，本表为变更后的结果。")
		c.Filed = time.Time{}
	}
}

// describeRemovals says in Chinese who has left the list of nominees and why, and how the roll has changed since its
// publication. struck are the people who were struck off an imported roll, which has grown by growth all the same.
func (e election) describeRemovals(struck []electorate.Struck, growth int) (sentences []string) {
	for _, r := range e.Removals {
		if r.Unexplained && slices.ContainsFunc(struck, func(v electorate.Struck) bool { return v.No == r.No }) {
			r.Ground = elections.StruckGround
		}
		if r.Office != "" {
			r.Name += "（" + officeLabel(r.Office) + "）"
		}
		sentences = append(sentences, fmt.Sprintf("%s：%s，%s登记。", r.Name, r.Ground, r.On.Long()))
	}

	var roll string
	if n := len(struck) + e.StruckOnPaper; n > 0 {
		roll = fmt.Sprintf("选民名单公布后除名 %d 人，姓名和原因见除名名单。", n)
	}
	if n := growth + len(struck) + e.AddedOnPaper; n > 0 {
		roll += fmt.Sprintf("选民名单公布后补登 %d 人。", n)
	}
	roll += e.RollChange
	if roll != "" {
		sentences = append(sentences, roll)
	}

	return sentences
}

// retiredWinners returns the names of the people who had enough votes, but have withdrawn or died since the ballot
// papers were issued.
func (e election) retiredWinners(all []confirmedResult) []string {
	var passed []string
	for _, a := range all {
		for _, o := range a.result.Result.Offices {
			passed = slices.Concat(passed, o.Elected, o.Retired)
		}
	}
	return slices.DeleteFunc(slices.Clone(e.Election.Retired), func(name string) bool {
		return !elections.HasName(passed, name)
	})
}

func formatYearsInChinese(n int64) string {
	if digits := []rune("一两三四五六七八九十"); n >= 1 && n <= int64(len(digits)) {
		return string(digits[n-1]) + "年"
	}
	return fmt.Sprintf(" %d 年", n)
}

// summary says in one Chinese sentence when the ballot was held, its turnout, and whether it is valid.
func (a confirmedResult) summary() string {
	state := map[rules.ElectionState]string{
		rules.ElectionValid:  "有效",
		rules.ElectionTooFew: "参加人数不足，不成立",
		rules.ElectionVoid:   "无效",
	}[a.State]
	return fmt.Sprintf("%s%s：有选举权 %d 人，发出选票 %d 张，收回 %d 张，%s。",
		a.ballot.Day.Long(), a.ballot.Kind.Title(), a.Voters, a.Issued, a.Returned, state)
}

// describeWinner returns a winner's personal details, and the day and votes of the deciding ballot among
// the results in all.
func (e election) describeWinner(all []confirmedResult, seat rules.Seated) Elected {
	m := Elected{Name: seat.Name, Office: officeLabel(seat.Office)}
	at := slices.IndexFunc(e.People, func(p elections.Person) bool { return identity.SameName(p.Name, seat.Name) })
	if at >= 0 {
		p := e.People[at]
		m.Sex = p.Sex
		m.Born = p.Born
		m.Education = p.Education
		m.Party = p.Affiliation.Label(p.Party)
	} else if elections.HasName(all[len(all)-1].result.Women, seat.Name) {
		m.Sex = "女"
	}

	decided := false // the seat was decided by this ballot or by a later vote among equals
	for _, a := range slices.Backward(all) {
		decided = decided || slices.ContainsFunc(a.result.Result.Offices, func(o rules.OfficeResult) bool {
			return o.Office == seat.Office && elections.HasName(o.Elected, seat.Name)
		})
		if !decided || a.State != rules.ElectionValid {
			continue
		}
		for _, o := range a.result.Sheet.Offices {
			at := slices.IndexFunc(o.Votes, func(v rules.Votes) bool { return identity.SameName(v.Name, seat.Name) })
			if o.Office == seat.Office && at >= 0 {
				m.Day = a.ballot.LastDay().Start()
				m.Round = a.ballot.Kind.Title()
				m.Votes = o.Votes[at].For
				m.WriteIn = !slices.ContainsFunc(a.ballot.Election.Contests, func(c rules.Contest) bool {
					return c.Office == seat.Office && elections.HasName(c.Candidates, seat.Name)
				})
				return m
			}
		}
	}

	return m
}

// defineOutcomeDocument defines a document about the elected committee, which becomes available at the time that
// fact returns. The document is not listed if there is no winner or rulings have unseated all winners. key also
// names its template.
func defineOutcomeDocument[T NewCommittee | handoverList](
	s Source, key, title string, procedures []procedure.Kind, fact func(election, []confirmedResult) elections.Fact,
) document.Kind {
	return document.Define(document.Spec[T]{
		Key:        "election." + key,
		Title:      title,
		Procedures: procedures,
		Template:   mustReadTemplate(key),
		Sample:     T(sampleCommittee()),
		List: listFromRecord(s, func(ctx context.Context, e election) ([]document.Document[T], error) {
			all, err := s.loadResults(ctx, e)
			if err != nil {
				return nil, err
			}

			ready := fact(e, all)
			if !ready.Known() {
				return listOnceKnown(e.kase, ready, document.Document[T]{}), nil
			}

			rulings, err := s.loadRulingsAbout(ctx, e)
			if err != nil || len(all) == 0 ||
				!slices.ContainsFunc(all[len(all)-1].winners(), func(s rules.Seated) bool {
					return !rulings.Unseats(s.Name)
				}) {
				return nil, err
			}

			change := findLastChange(rulings)
			if key == filingKey && change.At.After(ready.At) { // the form states the changed result
				ready.At = cmp.Or(change.Decided, change.At)
			}

			return listOnceKnown(e.kase, ready, document.Document[T]{
				Data: func(ctx context.Context) (T, error) {
					c := e.newCommittee(all, rulings, ready.At)
					if doubt := rulings.Doubt(); doubt.InDoubt { // these documents have no place for a remark
						return T(c), procedure.Conflictf("election.in_doubt", "%s请联系运行监控人员处置办件 %s。",
							doubt.Text, doubt.Case)
					}

					struck, err := s.Struck(ctx, e.kase.Number)
					if err != nil {
						return T(c), err
					}
					growth, err := s.RollGrowth(ctx, e.kase.Number)
					if err != nil {
						return T(c), err
					}

					c.Removals = e.describeRemovals(struck, growth)
					if key == filingKey { // the other documents print no particulars
						c.noteFilingBefore(change.At)
						err = s.completeWinners(ctx, e, title, &c)
					}
					return T(c), err
				},
			}), nil
		}),
	})
}

// findLastChange returns the last ruling that has changed the result, or the zero Ruling.
func findLastChange(rulings elections.Rulings) (last elections.Ruling) {
	for _, r := range rulings {
		if r.ChangesResult() && r.At.After(last.At) {
			last = r
		}
	}
	return last
}

// filingFact returns when the street filed the result, or what that waits for.
func filingFact(e election, _ []confirmedResult) elections.Fact { return e.Filed }

const filingKey = "filing"

// defineFiling defines the form with which the result goes to the street (备案表, 四川 art. 37).
func (s Source) defineFiling() document.Kind {
	return defineOutcomeDocument[NewCommittee](s, filingKey, "备案表", electionKinds(), standingResultFact)
}

// standingResultFact returns when the final result was announced, or what that waits for.
func standingResultFact(e election, all []confirmedResult) elections.Fact {
	if !e.kase.State.Open() && !e.Filed.Known() { // the case was ended before its result counted
		return elections.Fact{}
	}
	if n := len(all); e.Counting || (n > 0 && e.isBeingRecounted(all[n-1].ballot)) {
		return finalResultFact(nil)
	}
	return finalResultFact(all)
}

// defineCertificates defines the 当选证书, which the street issues once it has filed the result (四川 art. 37).
func (s Source) defineCertificates() document.Kind {
	return defineOutcomeDocument[NewCommittee](s, "certificates", "当选证书", electionKinds(), filingFact)
}

// defineHandover defines the list of what the outgoing committee hands over (移交清单, 四川 art. 38).
func (s Source) defineHandover() document.Kind {
	return defineOutcomeDocument[handoverList](s, "handover", "移交清单", []procedure.Kind{kindElection},
		standingResultFact)
}

func sampleCommittee() NewCommittee {
	return NewCommittee{
		Succession: Succession{
			Heading:      sampleHeading(),
			Chair:        "示例-高远",
			Body:         "示例社区第 7 届居民委员会",
			Term:         "任期五年",
			Street:       "示例街道办事处",
			Filed:        sampleDay(),
			Mode:         rules.AllVoters.Label(),
			Seats:        1,
			Count:        1,
			HandoverDays: 10,
			Ballots: []string{
				"2026年11月22日（周日）选举：有选举权 1000 人，发出选票 850 张，收回 850 张，有效。",
			},
		},
		Members: []Elected{{
			Name:   "示例-丁一",
			Office: "主任",
			Serial: "XW-XJ-2026-001-01",
			Day:    sampleDay(),
			Dated:  sampleDay(),
			Round:  "选举",
			Votes:  600,
			Sex:    "女",
			Party:  "中共党员",
		}},
	}
}
