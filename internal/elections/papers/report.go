package papers

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Report is the report of a ballot's result (选举结果报告单).
type Report struct {
	Heading
	Title    string          `doc:"单名" help:"选举结果报告单或罢免投票结果报告单"`
	Round    string          `doc:"轮次" help:"如：第 2 次投票：另行选举；第一次投票时为空"`
	Chair    string          `doc:"选举委员会主任" help:"确认结果时的主任姓名；未登记选举委员会成员时为空"`
	Changed  bool            `doc:"结果有变动" help:"结果在公布后被更正或被认定无效"`
	Day      time.Time       `doc:"投票日" help:"本次投票的日期"`
	Mode     string          `doc:"投票人" help:"全体有选举权的居民、每户派代表或居民代表"`
	Voters   int64           `doc:"名单人数" help:"有权投票的人数"`
	Issued   int64           `doc:"发出选票" help:"纳入计票的各投票站合计数"`
	Returned int64           `doc:"收回选票" help:"纳入计票的各投票站合计数"`
	Turnout  string          `doc:"参加投票" help:"参加的人数、比例和法定的最少人数"`
	Stations []ReportStation `doc:"投票站" help:"每个投票站、流动票箱一项"`
	Offices  []ReportOffice  `doc:"职务,required" help:"各职务的得票"`
	Outcome  string          `doc:"结果,required" help:"当选情况及后续安排"`
	Seated   string          `doc:"已经当选" help:"累计当选人员，含此前各次投票"`
	Open     string          `doc:"缺额" help:"尚未选出的名额"`
	Remarks  []string        `doc:"说明" help:"未计入的票箱、有疑点的计票单、后续更正"`
}

// ReportStation is the ballots of one station.
type ReportStation struct {
	Name     string `doc:"站名" help:"投票站或流动票箱的名称"`
	Issued   string `doc:"本站发出" help:"无计票单时为“—”"`
	Returned string `doc:"本站收回" help:"无计票单时为“—”"`
	Note     string `doc:"情况" help:"未计入的原因，或中止、重新投票的决定"`
}

// ReportOffice is the votes for one office.
type ReportOffice struct {
	Label string       `doc:"名称" help:"如：主任（应选 1 人）"`
	Need  string       `doc:"所需票数" help:"如：当选至少须 601 票"`
	Void  string       `doc:"无效票" help:"该职务的无效票数；未录入时为“—”"`
	Blank string       `doc:"弃权票" help:"该职务的弃权票数（未选任何人）；未录入时为“—”"`
	Votes []ReportLine `doc:"得票,required" help:"每位得票人一项，按得票数降序排列"`
}

// ReportLine is one person's votes.
type ReportLine struct {
	Name    string `doc:"姓名,required" help:"候选人或另选人"`
	For     int64  `doc:"赞成,required" help:"赞成票"`
	Against string `doc:"反对" help:"反对票；未录入时为“—”"`
	Abstain string `doc:"弃权" help:"弃权票；未录入时为“—”"`
	Note    string `doc:"备注" help:"如：另选他人，当选"`
}

// confirmedResult is a result as the event log has it, with its ballot.
type confirmedResult struct {
	elections.Confirmed
	ballot round
	result count.Result
}

// loadResults returns a case's confirmed results in order. It takes them from the events, because a recount replaces
// the stored result. It skips a confirmation that has no tally or whose ballot is no longer stored.
func (s Source) loadResults(ctx context.Context, e election) (all []confirmedResult, err error) {
	rounds, err := s.loadRounds(ctx, e)
	if err != nil {
		return nil, err
	}
	for _, c := range e.Counts {
		at := slices.IndexFunc(rounds, func(r round) bool { return r.N == c.Ballot })
		if at < 0 || c.Tally == nil {
			continue
		}
		all = append(all, confirmedResult{Confirmed: c, ballot: rounds[at], result: count.Result(*c.Tally)})
	}
	return all, nil
}

func (s Source) defineReport() document.Kind {
	return document.Define(document.Spec[Report]{
		Key:           "election.report",
		Title:         "选举结果报告单",
		NotesReadings: true,
		Procedures:    electionAndRecallKinds(),
		Template:      mustReadTemplate("report"),
		Sample:        sampleReport(),
		List: listFromRecord(s, func(ctx context.Context, e election) (docs []document.Document[Report], err error) {
			title := "选举结果报告单"
			if e.isRecall() {
				title = "罢免投票结果报告单"
			}

			all, err := s.loadResults(ctx, e)
			times := map[int]int{}
			for i, a := range all {
				d := document.Document[Report]{
					ID:    a.ballot.id(),
					Title: a.ballot.title(title),
					At:    a.At,
					Data: func(ctx context.Context) (Report, error) {
						return s.fillReport(ctx, e, title, a, all[i+1:])
					},
				}
				times[a.Ballot]++
				if times[a.Ballot] > 1 {
					d.ID, d.Title = fmt.Sprintf("%s-%d", d.ID, times[a.Ballot]), d.Title+"，重新确定的结果"
				}
				docs = append(docs, d)
			}

			if err != nil || e.Coming.Fact == (elections.Fact{}) {
				return docs, err
			}
			return append(docs, listOnceKnown(e.kase, elections.Fact{WaitsFor: "监票人确认计票结果后"},
				document.Document[Report]{Title: title})...), nil
		}),
	})
}

// fillReport returns the data of the report on result a. later are the results confirmed after it.
func (s Source) fillReport(
	ctx context.Context, e election, title string, a confirmedResult, later []confirmedResult,
) (Report, error) {
	round := a.ballot
	report := Report{
		Heading:  e.heading(a.At),
		Title:    title,
		Round:    round.name(),
		Chair:    e.Chairs.At(a.At),
		Day:      round.Day.Start(),
		Mode:     round.Election.Mode.Label(),
		Voters:   a.Voters,
		Issued:   a.result.Sheet.Issued,
		Returned: a.result.Sheet.Returned,
		Turnout:  a.describeTurnout(),
		Remarks:  a.remarks(later, e.Election.Retired),
	}

	rulings, err := s.loadRulingsAbout(ctx, e)
	if err != nil {
		return report, err
	}
	changes := rulings.DescribeChanges()
	report.Changed, report.Remarks = len(changes) > 0, append(report.Remarks, changes...)
	if slices.ContainsFunc(later, func(l confirmedResult) bool { return l.Ballot <= a.Ballot }) {
		rulings = nil // they are about the result that has replaced this one
	}

	ruled := a.afterRulings(rulings)
	report.Outcome = ruled.result.Result.String()
	if rulings.Void() || rulings.IsInDoubt() || len(ruled.winners()) < len(a.winners()) {
		report.Outcome = strings.Join(changes, "")
	}
	if e.isBeingRecounted(round) && len(later) == 0 {
		report.Remarks = append(report.Remarks, "本次投票的计票单正在重新录入，以此后的报告单为准。")
	}
	if !e.isRecall() {
		report.Seated, report.Open = ruled.describeWinners(), a.describeOpenSeats()
	}
	if report.Seated != "" && rulings.IsInDoubt() {
		report.Seated = elections.DoubtLabel
	}

	// If the ballot has been reopened or counted again since, its stored sheets do not belong to this result.
	if round.Result == nil || !reflect.DeepEqual(round.Result.Sheet, a.result.Sheet) {
		report.addOffices(a, rulings, []rules.CountSheet{a.result.Sheet}, nil)
		return report, nil
	}
	sheets, err := s.Counts.CountSheets(ctx, e.kase.Number, round.N)
	report.addOffices(a, rulings, round.CountedSheets(sheets), sheets)

	report.Remarks = append(report.Remarks, round.DescribeUnknownTotals(sheets)...)
	for _, station := range round.Stations {
		line := ReportStation{Name: station.Name, Issued: "—", Returned: "—"}
		if round.BoxNote(station.Name) != "" {
			line.Note = map[elections.BoxState]string{
				elections.BoxVoid:     "票箱作废，",
				elections.BoxRepolled: "重新投票，",
			}[round.Box(station.Name).State] +
				"见说明"
		}
		at := slices.IndexFunc(sheets, func(s count.Sheet) bool { return s.Station == station.Name && s.Agreed() })
		if at >= 0 {
			line.Issued = fmt.Sprint(sheets[at].First.Count.Issued)
			line.Returned = fmt.Sprint(sheets[at].First.Count.Returned)
			line.Note = cmp.Or(line.Note, round.WhyLeftOut(sheets[at]), describeMixing(sheets[at]))
		}
		report.Stations = append(report.Stations, line)
	}

	return report, err
}

// describeMixing says with which station a box was counted, or returns "" if it was counted alone.
func describeMixing(s count.Sheet) string {
	if s.EnteredOn == "" || s.First.Count.Returned == 0 {
		return ""
	}
	return "与" + s.EnteredOn + "混合计票"
}

const writeInNote = "另选他人"

// addOffices adds the votes of the result a, which is the sum of the counted sheets, and explains
// figures that they lack. entered are the sheets as they were typed, or nil if a later count has replaced them.
func (r *Report) addOffices(
	a confirmedResult, rulings elections.Rulings, counted []rules.CountSheet, entered []count.Sheet,
) {
	for _, o := range a.result.Sheet.Offices {
		office := a.reportOffice(o, rulings, counted)
		office.Void, office.Blank = a.ballot.FormatTotals(o, entered)
		r.Offices = append(r.Offices, office)
	}

	lines := slicex.FlatMap(r.Offices, func(o ReportOffice) []ReportLine { return o.Votes })
	lacksFigure := func(l ReportLine) bool {
		isWriteIn := strings.HasPrefix(l.Note, writeInNote) // nobody can vote against him
		return !isWriteIn && (l.Against == count.NotEntered || l.Abstain == count.NotEntered)
	}
	if slices.ContainsFunc(lines, lacksFigure) {
		r.Remarks = append(r.Remarks, "反对、弃权栏的“—”表示全部或部分投票站未录入，不影响结果。")
	}
}

// afterRulings returns the result as the rulings have left it.
func (a confirmedResult) afterRulings(rulings elections.Rulings) confirmedResult {
	a.result = count.Result(rulings.Amend(elections.Tally(a.result)))
	return a
}

// describeTurnout returns, in Chinese, the turnout and whether it meets the legal minimum. It returns
// "" for a tie-break.
func (a confirmedResult) describeTurnout() string {
	t, tested := a.result.Result.Turnout()
	if !tested || a.ballot.Tie != nil || t.Whole == 0 {
		return ""
	}
	verdict := "未达到"
	if t.Pass {
		verdict = "已达到"
	}
	hundredths := t.Part * 10000 / t.Whole // cut, so that it never shows more than there is
	return fmt.Sprintf("%d 人，占 %d.%02d%%；须%s，即至少 %d 人，%s",
		t.Part, hundredths/100, hundredths%100, t.Ratio, t.Least(t.Whole), verdict)
}

// reportOffice returns the report's table for one office, with the most votes first. It notes the seats that
// rulings have moved.
func (a confirmedResult) reportOffice(
	o rules.OfficeCount, rulings elections.Rulings, counted []rules.CountSheet,
) ReportOffice {
	contest := slicex.First(a.ballot.Contests(), func(c rules.Contest) bool { return c.Office == o.Office })
	decided := slicex.First(a.result.Result.Offices, func(r rules.OfficeResult) bool { return r.Office == o.Office })
	out := ReportOffice{Label: fmt.Sprintf("%s（应选 %d 人）", o.Office.Label(), contest.Seats)}

	wins := "当选"
	if o.Office == rules.Recalled {
		out.Label, wins = "罢免（赞成即同意罢免）", "罢免通过"
	}

	switch {
	case a.State != rules.ElectionValid:
	case a.ballot.Tie != nil:
		out.Need = "得票多者当选"
	case decided.Need != rules.Unreachable:
		out.Need = fmt.Sprintf("%s至少须 %d 票", wins, decided.Need)
	}

	if rulings.IsInDoubt() {
		wins = elections.DoubtLabel
	}

	for _, v := range o.Votes {
		var notes []string
		note := func(holds bool, text string) {
			if holds {
				notes = append(notes, text)
			}
		}

		tie := a.result.Result.Revote
		note(!elections.HasName(contest.Candidates, v.Name), writeInNote)
		ruled := rulings.DescribeSeat(decided, v.Name)
		keepsSeat := elections.HasName(decided.Elected, v.Name) && ruled == ""
		note(keepsSeat, wins)
		note(keepsSeat && v.Name == decided.WomanFirst, "妇女成员优先")
		note(ruled != "", ruled)
		note(elections.HasName(decided.GaveWay, v.Name) && !elections.HasName(decided.Retired, v.Name), "不得任职")
		note(elections.HasName(decided.Retired, v.Name), "已不是候选人")
		note(tie != nil && tie.Office == o.Office && elections.HasName(tie.Names, v.Name), "得票相同")
		against, abstain := count.FindMissingMarks(o.Office, v.Name, counted...).Format(v)

		out.Votes = append(out.Votes, ReportLine{
			Name:    v.Name,
			For:     v.For,
			Against: against,
			Abstain: abstain,
			Note:    strings.Join(notes, "，"),
		})
	}

	slices.SortStableFunc(out.Votes, func(a, b ReportLine) int { return cmp.Compare(b.For, a.For) })
	return out
}

// winners returns the members whom the case has elected so far.
func (a confirmedResult) winners() []rules.Seated {
	return slices.DeleteFunc(slices.Clone(a.result.Result.Seated), func(s rules.Seated) bool { return s.Sitting })
}

func (a confirmedResult) describeWinners() string {
	names := slicex.Map(a.winners(), func(s rules.Seated) string { return officeLabel(s.Office) + s.Name })
	return strings.Join(names, "、")
}

// describeOpenSeats lists in Chinese the seats left open. It returns "" if the ballot is not valid or a
// tie-break is due.
func (a confirmedResult) describeOpenSeats() string {
	var open []string
	switch result := a.result.Result; {
	case result.State != rules.ElectionValid || result.Revote != nil:
	case len(a.result.Open) > 0:
		return elections.FormatSeats(a.result.Open)
	default:
		for _, o := range result.Offices {
			if o.Open > 0 {
				open = append(open, fmt.Sprintf("%s %d 人", o.Office.Label(), o.Open))
			}
		}
	}
	return strings.Join(open, "、")
}

// remarks returns the report's notes on stations, on winners who are unlisted, barred or retired, and on a later result
// that replaces this one.
func (a confirmedResult) remarks(later []confirmedResult, retired []string) (remarks []string) {
	r := a.result
	remarks = slices.Concat(r.Incidents, elections.Tally(r).StationRemarks())
	if len(r.Unlisted) > 0 {
		remarks = append(remarks, strings.Join(r.Unlisted, "、")+"不在选民名单上，由街道在备案时认定是否具有被选举权。")
	}

	for _, s := range a.winners() {
		if slices.ContainsFunc(later, func(l confirmedResult) bool {
			return elections.HasName(l.result.Barred, s.Name)
		}) {
			remarks = append(remarks, s.Name+"的当选已公告无效。")
		} else if elections.HasName(retired, s.Name) {
			remarks = append(remarks, s.Name+"已不再是候选人，不计入当选。")
		}
	}

	if len(later) > 0 && later[0].Ballot == a.Ballot {
		remarks = append(remarks, fmt.Sprintf("结果已于%s%s 重新确定，本报告单由新的报告单代替。",
			calendar.DateOf(later[0].At).Long(), later[0].At.In(calendar.Zone).Format(" 15:04")))
	}
	return remarks
}

func (s Source) loadRulingsAbout(ctx context.Context, e election) (elections.Rulings, error) {
	all, err := s.Rulings(ctx)
	return all.About(e.kase.Number), err
}

// officeLabel returns the label of an office. The seat reserved for a woman is labelled as a member's.
func officeLabel(o rules.Office) string {
	if o == rules.WomanMember {
		o = rules.Member
	}
	return o.Label()
}

func sampleReport() Report {
	return Report{
		Heading:  sampleHeading(),
		Chair:    "示例-高远",
		Title:    "选举结果报告单",
		Day:      sampleDay(),
		Mode:     rules.AllVoters.Label(),
		Voters:   1000,
		Issued:   850,
		Returned: 850,
		Turnout:  "850 人，占 85.00%；须超过 1/2，即至少 501 人，已达到",
		Stations: []ReportStation{{Name: "第一投票站", Issued: "850", Returned: "850", Note: ""}},
		Offices: []ReportOffice{{
			Label: "主任（应选 1 人）",
			Need:  "当选至少须 426 票",
			Void:  "4",
			Blank: "6",
			Votes: []ReportLine{
				{Name: "示例-丁一", For: 600, Against: "200", Abstain: "40", Note: "当选"},
				{Name: "示例-王槐", For: 240, Against: "560", Abstain: "40", Note: ""},
			},
		}},
		Outcome: "主任应选 1 人：示例-丁一当选。",
		Seated:  "主任示例-丁一",
	}
}
