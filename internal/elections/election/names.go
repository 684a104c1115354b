package election

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file writes the parts of an election's public notices that name people, such as the lists of candidates and
// staff. They are added when a notice is stored, because the workflow itself never holds names.

// Duty is a staff member's job on the election day.
type Duty string

// The duties, in the order in which notices name them.
const (
	Scrutineer Duty = "scrutineer"
	Issuer     Duty = "issuer"
	Caller     Duty = "caller"
	Counter    Duty = "counter"
	MobileBox  Duty = "mobile"
	WriterFor  Duty = "writer"
)

var duties = []struct {
	duty  Duty
	label string
}{
	{Scrutineer, "监票人"},
	{Issuer, "发票人"},
	{Caller, "唱票人"},
	{Counter, "计票人"},
	{MobileBox, "流动票箱工作人员"},
	{WriterFor, "代写人"},
}

// writeNotice decodes the form raw, folds the events before, and returns the names, reasons or results to
// append to the notice.
func (i Shared) writeNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, err := i.parse(raw)
	if err != nil {
		return procedure.Content{}, err
	}
	s, err := Fold(before)
	notes := blocks.Join(
		f.chairLine(notice, s),
		f.officeRows(notice.What),
		blocks.Text(s.replacementNote(notice)),
		blocks.Text(f.postingNote(notice, s, before)),
	)
	return procedure.Content{Body: blocks.Join(f.noticeBody(notice, s), notes)}, err
}

// replacedNotices are the notices that state something in full, so that a later one takes the place of an earlier one.
var replacedNotices = []string{NoticePlace, NoticeStaff, NoticeMobile, NoticeWriters, NoticeProxies, NoticeNewDay}

// replacementNote returns the sentence that the notice replaces an earlier one of its kind, or "".
func (s State) replacementNote(notice procedure.Posted) string {
	if !slices.Contains(replacedNotices, notice.What) || !slices.Contains(s.published, notice.What) {
		return ""
	}
	return "本公告代替此前的同名公告，以本公告为准。"
}

// postingNote returns the sentence that the notice was posted on paper on an earlier day, or "". s is folded from the
// events before notice.
func (f Form) postingNote(notice procedure.Posted, s State, before []procedure.Event) string {
	if len(s.Answers) == 0 {
		return ""
	}

	last := s.Answers[len(s.Answers)-1]
	facts := Facts{Partial: f.Partial, Version: f.Version, Proxies: len(f.Proxies)}
	stages := facts.stagesPublishedBy(continuedStage(last.Stage), last.Answer)
	followsAnswer := slices.ContainsFunc(facts.noticeTemplates(), func(t noticeTemplate) bool {
		return t.What == notice.What &&
			(slices.Contains(stages, t.After) || (t.After == Registered && last.Stage == Roll.Name))
	})

	followsCorrection := slices.ContainsFunc(before[last.Index:], func(e procedure.Event) bool {
		return e.Type == procedure.CaseCorrected
	})
	if last.Happened == nil || !followsAnswer || followsCorrection {
		return ""
	}

	return "张贴日期：" + last.Happened.Day.Long() + "。本公告于张贴后在平台补发；涉及期限的，以本公告所载为准。"
}

// noticeBody returns the names, reasons or results that are appended to a notice's fixed text, or nil if
// the notice has none.
func (f Form) noticeBody(notice procedure.Posted, state State) blocks.Body {
	if IsIncident(notice.What) {
		return f.Polling().NoticeBody(notice, state.State)
	}
	switch notice.What {
	case NoticeAudit:
		return blocks.Text(state.LastOpinion(Audit))
	case NoticeMeeting:
		if !f.Has(MeetingNoticeWithoutPlace) {
			return blocks.Text(state.LastOpinion(MeetingNotice))
		}
	case NoticeCorrected:
		return blocks.Join(blocks.Text(cmp.Or(f.resizeReason(state), state.LastOpinion(Objections))),
			state.rollCorrectionNote(notice))
	case NoticeRollChanged:
		return blocks.Join(f.rollCorrectionBody(state), state.rollCorrectionNote(notice))
	case NoticeOrganisers:
		return f.changedOrganiserRows(state)
	case NoticeDisqualified, NoticeDisqualifiedLate:
		return f.disqualificationBody(notice.What, state)
	case elections.NoticeReopened, elections.NoticeSetAside:
		return ReopeningBody(notice.What, state.State)
	case NoticeCommittee:
		return blocks.Names(f.Organisers)
	case NoticeDelegates:
		return blocks.Names(f.Representatives)
	case NoticeReplaced:
		return f.replacedOrganiserRows()
	case NoticeNominees:
		f.Ranking = nil // this notice says stroke order, also in a repeated election that has inherited a pre-selection
		return blocks.Join(f.candidateList(), blocks.Text(f.quotaNote()))
	case NoticeFinal:
		return blocks.Join(f.candidateList(), blocks.Text(f.orderNote()+f.quotaNote()), f.droppedNomineeRows(state))
	case NoticePreselected:
		return blocks.Join(f.candidateList(), blocks.Text(f.quotaNote()), f.preselectionResult())
	case NoticeDay:
		return blocks.Text(f.quotaNote())
	case NoticeNewDay:
		return blocks.Join(state.moveReason(), f.openSeatsBody(state.last))
	case NoticeRenominated:
		return blocks.Join(f.restoredAndLeftRows(state.changes), f.nextBallotRows(notice.What, state.last))
	case NoticeAgain:
		return f.furtherBallotBody(state)
	case NoticeStoodDown, NoticeReprinted:
		return f.changedBallotBody(notice.What, state)
	case NoticeRetired:
		return blocks.Join(f.departureRows(state.changes), blocks.Text(f.cancellationText(state.changes)))
	case NoticePlace:
		return Places(f.Hours, f.Stations)
	case NoticeStaff:
		return f.staffRows()
	case NoticeMobile:
		return f.mobileBoxRows()
	case NoticeWriters:
		return blocks.Names(f.staffWithDuty(WriterFor))
	case NoticeProxies:
		if len(f.Proxies) == 0 {
			return blocks.Text("无委托投票。")
		}
		rows := []blocks.Row{{Head: "委托人", Text: "受托人"}}
		for _, p := range f.Proxies {
			rows = append(rows, blocks.Row{
				Head: elections.WithRollNumber(p.Voter, p.VoterNo),
				Text: elections.WithRollNumber(p.Agent, p.AgentNo),
			})
		}
		return blocks.Table("", rows...)
	case NoticeBarred:
		return blocks.Join(f.barredWinnersBody(state.last), state.barringReason())
	case NoticeLeaders:
		return f.leaderRows()
	case NoticeResult:
		return Result(state.State)
	}
	return nil
}

// candidateList returns the part of a notice that lists the candidates by office.
func (f Form) candidateList() blocks.Body {
	return blocks.Join(contestRows(f.contests()), blocks.Text(f.namesakeNote()))
}

func contestRows(contests []rules.Contest) (rows blocks.Body) {
	for _, c := range contests {
		candidates := cmp.Or(strings.Join(c.Candidates, "、"), "无候选人，选民可以另选他人")
		rows = blocks.Join(rows, blocks.Pair(fmt.Sprintf("%s（应选 %d 人）", c.Office.Label(), c.Seats), candidates))
	}
	return rows
}

// nextBallotRows returns a notice's rows with the next ballot's seats and candidates. what is the notice's code, last
// the latest count.
func (f Form) nextBallotRows(what string, last *tally) blocks.Body {
	if what != NoticeAgain && last.nextBallotHasAllCandidates() {
		return f.candidateList()
	}
	return contestRows(last.nextContests(f))
}

// furtherBallotBody returns the part of a notice that says what a further ballot decides, and how people vote in it.
func (f Form) furtherBallotBody(s State) blocks.Body {
	var scope, proxies string
	switch {
	case s.last == nil:
	case s.last.Result.Next == rules.NextRevote:
		scope = "本次仅对得票相同的人员投票。"
	case len(s.last.winners()) > 0:
		scope = "本次为另行选举，仅选举缺额，已当选人员不受影响。"
	}

	if len(f.Proxies) > 0 {
		proxies = "已公布的委托仍然有效，不办理新的委托。"
	}

	return blocks.Join(
		s.moveReason(),
		blocks.Text(scope),
		f.nextBallotRows(NoticeAgain, s.last),
		blocks.Text(s.last.missingWomanNote()),
		Places(f.Hours, f.Stations),
		blocks.Text(proxies),
	)
}

// missingWomanNote returns the sentence that the committee needs a woman, if people are seated and none of them is
// one; otherwise "".
func (c *tally) missingWomanNote() string {
	if c == nil || len(c.Result.Seated) == 0 ||
		slices.ContainsFunc(c.Result.Seated, func(s rules.Seated) bool { return elections.HasName(c.Women, s.Name) }) {
		return ""
	}
	return "现有成员中无妇女，居民委员会应当有妇女成员（" + elections.LawCommittee + "第八条）。"
}

// openSeatsBody returns the part of a notice that lists the seats still to be voted on; nil before the first ballot.
func (f Form) openSeatsBody(last *tally) blocks.Body {
	if last == nil {
		return nil
	}
	scope := ""
	if len(last.winners()) > 0 {
		scope = "已当选人员不受影响，本次仅选举缺额。"
	}
	return blocks.Join(blocks.Text(scope), f.nextBallotRows(NoticeNewDay, last))
}

// barredWinnersBody lists, for a notice, the winners of the latest count who are in f.Barred; if there are none, it
// lists all of f.Barred.
func (f Form) barredWinnersBody(last *tally) blocks.Body {
	names := slices.DeleteFunc(slices.Clone(f.Barred), func(name string) bool {
		return !elections.HasName(last.winners(), name)
	})
	if len(names) == 0 {
		names = f.Barred
	}
	return blocks.Names(names)
}

// barringReason returns the row with the street's reason for voiding an election. The grounds of a
// vetting stay private.
func (s State) barringReason() blocks.Body {
	if s.voidedBy.Stage != Bar.Name || s.recorded.Has(BarWithoutReason) {
		return nil
	}
	return blocks.Pair("理由", s.voidedBy.Note)
}

// moveReason returns the row with the reason for which an amendment moved a ballot's day; nil if none did.
func (s State) moveReason() blocks.Body {
	switch s.dayAnswer.Stage {
	case MoveDay.Name:
		return blocks.Pair("理由", s.dayAnswer.Note)
	case MoveNext.Name:
		return blocks.Join(s.FormerDayRow(MoveNext.Name), blocks.Pair("改期理由", s.dayAnswer.Note))
	}
	return nil
}

func (f Form) staffWithDuty(d Duty) (names []string) {
	for _, s := range f.Staff {
		if s.Duty == d {
			names = append(names, f.staffName(s.Name, s.No))
		}
	}
	return names
}

// staffRows returns a notice's rows of staff by duty. It omits those who mark ballots for voters, who have a
// notice of their own.
func (f Form) staffRows() (rows blocks.Body) {
	for _, d := range duties {
		if d.duty != WriterFor {
			rows = blocks.Join(rows, blocks.NamesRow(d.label, f.staffWithDuty(d.duty)))
		}
	}
	return rows
}

// mobileBoxRows returns a notice's rows for the mobile boxes, each with its route and reason, and for their staff.
func (f Form) mobileBoxRows() (rows blocks.Body) {
	for _, s := range f.Stations {
		if s.Mobile > 0 {
			why := cmp.Or(s.Why, usualBoxReason)
			rows = blocks.Join(rows, blocks.Pair(s.Name, fmt.Sprintf("%s；%d 人；理由：%s", s.Place, s.Mobile, why)))
		}
	}
	return blocks.Join(rows, blocks.NamesRow("工作人员", f.staffWithDuty(MobileBox)))
}

// Places returns the table of the polling hours and stations for a notice. A mobile box is no place to go to, and is
// only mentioned below it.
func Places(hours string, stations []Station) blocks.Body {
	rows := []blocks.Row{{Head: "投票时间", Text: hours}}
	places := PlacesOf(stations)
	hasStation := slices.ContainsFunc(places, func(p elections.Place) bool { return p.Mobile == 0 })
	var mobile []string
	for _, p := range places {
		if p.Mobile > 0 && hasStation {
			mobile = append(mobile, describeMobileBox(p))
			continue
		}
		row := blocks.Row{Head: p.Name, Text: p.Address}
		if voters := elections.DescribeVoters(places, p); voters != "" {
			row.Text += "（" + voters + "的选民在本站投票）"
		}
		rows = append(rows, row)
	}

	return blocks.Join(blocks.Table(elections.BlockPolling, rows...), blocks.Text(mobile...))
}

// describeMobileBox returns the sentence that a mobile box is not for everybody. The number of named voters stands only
// in the notice of the boxes, so that one more of them changes one notice.
func describeMobileBox(p elections.Place) string {
	if len(p.Voters) > 0 {
		return "另设" + p.Name + "，仅供事先登记的、无法到投票站的选民使用。"
	}
	return fmt.Sprintf("另设%s，仅供事先登记的 %d 位无法到投票站的选民使用。", p.Name, p.Mobile)
}

// Result returns the body of the latest result notice: winners by office, votes, votes needed and remarks; nil
// before any count.
func Result(s elections.State) blocks.Body {
	r := lastTally(s)
	if r == nil {
		return nil
	}

	body := blocks.Join(resultChanges(s), outcomeBody(r.Result))
	elected := slicex.Sum(r.Result.Offices, func(o rules.OfficeResult) int { return len(o.Elected) })
	if (len(r.Barred)+len(r.Result.Left) > 0 || len(r.Result.Seated) > elected) &&
		r.Result.State == rules.ElectionValid && r.Result.Revote == nil {
		body = blocks.Join(body, r.seatRows())
	}
	if r.Result.State == rules.ElectionValid { // other votes decide nothing, and would influence the repeated ballot
		body = blocks.Join(body, voteRows(r.Sheet))
	}

	for _, o := range r.Result.Offices {
		if o.Office == rules.Recalled && r.Result.State == rules.ElectionValid && o.Need > 0 {
			body = blocks.Join(body, blocks.Pair("罢免通过所需", fmt.Sprintf("至少 %d 票赞成", o.Need)))
		}
		if o.Open > 0 && o.Settled && o.Office != rules.Recalled && o.Need != rules.Unreachable {
			body = blocks.Join(body, blocks.Pair(o.Office.Label()+"当选所需", fmt.Sprintf("至少 %d 票", o.Need)))
		}
	}

	if !r.Day.IsZero() {
		days := r.Day.Long()
		if !r.LaterDay.IsZero() {
			days += "，部分投票站于" + r.LaterDay.Long() + "再次投票"
		}
		body = blocks.Join(body, blocks.Pair("投票日期", days))
	}

	lines := slices.Concat(r.Incidents, elections.Tally(*r).StationRemarks())
	return blocks.Join(body, blocks.Text(lines...), blocks.Text(r.droppedBoxDecision(s.Pinned.Figures)))
}

// voteRows returns a row with everybody's votes for each office.
func voteRows(sheet rules.CountSheet) (body blocks.Body) {
	for _, o := range sheet.Offices {
		var votes []string
		for _, v := range sortByVotes(o.Votes) {
			votes = append(votes, fmt.Sprintf("%s %d 票", v.Name, v.For))
			if o.Office == rules.Recalled && v.Against+v.Abstain > 0 {
				votes[len(votes)-1] += fmt.Sprintf("（反对 %d 票，弃权 %d 票）", v.Against, v.Abstain)
			}
		}
		body = blocks.Join(body, blocks.NamesRow(o.Office.Label()+"得票", votes))
	}
	return body
}

// sortByVotes returns a copy of votes with the most votes first.
func sortByVotes(votes []rules.Votes) []rules.Votes {
	return slices.SortedStableFunc(slices.Values(votes), func(a, b rules.Votes) int {
		return cmp.Compare(b.For, a.For)
	})
}

// outcomeBody returns a row for each office that the result's text reports, and the rest of that text as a paragraph.
func outcomeBody(r rules.ElectionResult) (rows blocks.Body) {
	text := r.String()
	for _, o := range r.Offices {
		if rest, found := strings.CutPrefix(text, o.String()); found {
			office, elected, _ := strings.Cut(o.String(), "：")
			rows = blocks.Join(rows, blocks.Pair(office, strings.TrimSuffix(elected, "。")))
			text = rest
		}
	}
	return blocks.Join(rows, blocks.Text(text))
}

// seatRows returns a notice's rows for all seated members and all open seats. Members may be seated by an earlier
// ballot, and a ruling or an election to a higher office can vacate a seat that was not on the last ballot.
func (c *tally) seatRows() blocks.Body {
	var seated []string
	for _, s := range c.Result.Seated {
		if s.Office == rules.WomanMember { // the quota is no office
			s.Office = rules.Member
		}
		seated = append(seated, s.Office.Label()+s.Name)
	}

	open := slicex.Map(c.Open, func(o rules.Contest) string {
		return fmt.Sprintf("%s缺 %d 人", o.Office.Label(), o.Seats)
	})
	for _, s := range c.Result.Left {
		if s.Sitting {
			open = append(open, fmt.Sprintf("%s缺 1 人（%s改任）", s.Office.Label(), s.Name))
		}
	}

	return blocks.Join(blocks.NamesRow("现有成员", seated), blocks.NamesRow("现有缺额", open))
}

// PublicAnswers returns the answers of an election whose opinions its notices quote.
func PublicAnswers() procedure.PublicAnswers {
	stages := append(IncidentStages(),
		Audit, MeetingNotice, Objections, CorrectRoll, ChangeOrganisers, Bar, MoveDay, MoveNext)
	return procedure.PublicAnswers{Opinions: procedure.OpinionsOf(stages...)}
}
