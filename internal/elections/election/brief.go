package election

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file chooses what the page of a task shows to the official who must act on it: some fields of the form, and a
// brief, which is a summary of what the decision needs.

// stationFields are the fields that the tasks about polling stations and their count show.
var stationFields = []string{"day", "hours", "stations", "added"}

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"community", "term", "day", "mode", "chairs", "vices", "members", "withdrawn", "disqualified", "barred",
	"supervisors", "group_leaders",
}

// partialApprovalFormFields replace approvalFormFields in a by-election.
var partialApprovalFormFields = []string{
	"community", "since", "day", "mode", "chairs", "vices", "members", "withdrawn", "disqualified", "barred",
}

// approvalForm returns the fields that the approval form of an election or a by-election prints.
func (i Shared) approvalForm() []string {
	if i.partial {
		return partialApprovalFormFields
	}
	return approvalFormFields
}

// brief returns the nominees to the stages that decide on them, what was decided about polling stations to the stages
// of a poll, and the result of the ballots to those that follow a count. The elections module adds what only its own
// tables have: the objections to the roll, and the count that awaits its witness.
func (i Shared) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, err error) {
	f, err := i.parse(in.Form)
	if err != nil {
		return b, err
	}

	s, err := Fold(in.Events)
	if err != nil {
		return b, err
	}

	switch continuedStage(in.Stage) {
	case Vetting.Name, LateVetting.Name, Revetting.Name:
		b = f.briefOfVetting()
		b.AddPaper("打印联审表", "election.vetting", in.Number)
	case Nominees.Name, Preselection.Name, Final.Name, StandDown.Name, Renomination.Name, Meeting.Name, EarlyLeave.Name:
		return f.briefOfNominees(), nil
	case Nomination.Name:
		return i.briefOfNomination(ctx, f)
	case MoveDay.Name:
		b.Headline = "当前选举日：" + f.Day.Long()
	case Count.Name, AddStation.Name, SuspendPoll.Name, PollRuling.Name, VoidBox.Name, Repoll.Name, RevokeBox.Name:
		return f.briefOfPoll(s), nil
	case LateLeave.Name, Disqualify.Name:
		if len(s.Standing()) == 0 {
			return f.briefOfNominees(), nil
		}
		return i.briefOfResult(ctx, in.Number, f, s)
	case Arrange.Name, MoveNext.Name, NewDay.Name, WriteInVetting.Name, Bar.Name, Appointment.Name, Handover.Name,
		Leaders.Name:
		return i.briefOfResult(ctx, in.Number, f, s)
	case "":
		return i.briefOfCase(ctx, in.Number, f, s)
	case Review.Name:
		return i.briefOfReview(ctx, in, f, s)
	}

	return b, nil
}

// briefOfCase returns the result for the approval form, with the present size of the roll and the sitting election
// committee. The form has both as they were first published.
func (i Shared) briefOfCase(ctx context.Context, number string, f Form, s State) (b hook.Brief, err error) {
	var imported int64
	if s.HasEntered(Roll.Name) {
		if imported, err = i.countVotersOfCase(ctx, number); err != nil {
			return b, err
		}
	}

	table := hook.BriefTable{Columns: []hook.BriefColumn{{Title: "项目", Main: true}, {Title: "现状"}}}
	if members := s.withAllNominees(f).sittingOrganisers(); len(members) > 0 {
		table.AddRow("选举委员会成员", strings.Join(members, "、"))
	}
	if f.Voters > 0 {
		table.AddRow("名单人数", rules.Thousands(cmp.Or(imported, f.Voters))+" 人")
	}

	b, err = i.briefOfResult(ctx, number, f, s)
	b.AddTable(table)
	return b, err
}

// briefOfResult returns the result as the rulings have left it. It is empty before the first count.
func (i Shared) briefOfResult(ctx context.Context, number string, f Form, s State) (hook.Brief, error) {
	if len(s.Standing()) == 0 {
		return hook.Brief{}, nil
	}
	rulings, err := RulingsOn(ctx, i, number)
	return s.Brief(f.Mode, rulings), err
}

// briefOfNomination explains the row that proposeSecretary adds to an empty list.
func (i Shared) briefOfNomination(ctx context.Context, f Form) (b hook.Brief, err error) {
	if f.Partial || len(f.People) > 0 {
		return b, nil
	}
	party, err := i.PartyResult(ctx, f.Community)
	if party != nil {
		b.Findings.Fine("election.secretary", "", "社区党组织书记为%s。系统预填的被提名人请对照提名表核对，未被提名的请移除。",
			party.Secretary)
	}
	return b, err
}

// briefOfVetting is briefOfNominees with the warning of findPartyExcess.
func (f Form) briefOfVetting() hook.Brief {
	b := f.briefOfNominees()
	b.Findings = append(b.Findings, f.findPartyExcess("")...)
	return b
}

// warnOfPartyExcess gives the warning of findPartyExcess to whoever types the nominations.
func (ch *checker) warnOfPartyExcess(*history) {
	ch.Findings = append(ch.Findings, ch.form.findPartyExcess("people")...)
}

// findPartyExcess returns a warning on field if the Party organisation has named more people for an office than it has
// seats, which the nomination form forbids. The record cannot tell one group of voters from another.
func (f Form) findPartyExcess(field string) (found procedure.Findings) {
	var excesses []string
	for _, contest := range f.offices() {
		named := slicex.Count(f.People, func(p Person) bool { return p.Office == contest.Office && p.By == ByParty })
		if int64(named) > contest.Seats {
			excesses = append(excesses, fmt.Sprintf("%s %d 人，应选 %d 人", contest.Office.Label(), named, contest.Seats))
		}
	}

	if len(excesses) > 0 {
		found.Warn("election.nominators", field, "社区党组织提名的人数多于应选名额（%s）。请对照提名表核对各人选的提名方式。",
			strings.Join(excesses, "；"))
	}
	return found
}

// briefOfNominees returns the list of nominees or candidates by office, and warns of an office that has too few.
func (f Form) briefOfNominees() (b hook.Brief) {
	b.Headline = fmt.Sprintf("名单共 %d 人，应选 %d 人", len(f.People), f.Chairs+f.Vices+f.Members)
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "职务"},
			{Title: "姓名", Main: true},
			{Title: "性别"},
			{Title: "提名方式"},
		},
	}

	for _, contest := range f.contests() {
		if contest.Short() {
			b.Findings.Warn("election.short", "", "%s应选 %d 人，名单中仅有 %d 人。",
				contest.Office.Label(), contest.Seats, len(contest.Candidates))
		}
		for _, p := range f.People {
			if p.Office == contest.Office {
				table.AddRow(p.Office.Label(), p.Name, p.sexTitle(), p.nominatorTitle())
			}
		}
	}

	for _, p := range f.People {
		if p.Relative != "" {
			b.Findings.Warn("election.relative", "", "%s与%s是近亲属，不得同时任职。", p.Name, p.Relative)
		}
	}

	b.AddTable(table)
	return b
}

func (p Person) sexTitle() string {
	if p.Sex == female {
		return "女"
	}
	return "男"
}

func (p Person) nominatorTitle() string {
	if p.By == ByParty {
		return "社区党组织"
	}
	return fmt.Sprintf("选民 %d 人联名", p.Signed)
}

// briefOfPoll returns the decisions on the polling stations of the current ballot, with their published reasons. For a
// further ballot it states the day, because the form's election day is that of the first.
func (f Form) briefOfPoll(s State) (b hook.Brief) {
	counts, since := s.Standing(), 0
	if len(counts) > 0 {
		since = counts[len(counts)-1].Index
	}

	isFurther := s.dayAnswer.Stage == Arrange.Name || s.dayAnswer.Stage == MoveNext.Name
	if isFurther && len(counts) > 0 {
		b.Headline = "再次投票日期：" + f.Next.Long()
	}

	table := hook.BriefTable{
		Title:   "本次投票中已作出的决定",
		Columns: []hook.BriefColumn{{Title: "日期"}, {Title: "决定", Main: true}, {Title: "投票站"}, {Title: "理由"}},
	}
	decisions := []string{SuspendPoll.Name, PollRuling.Name, VoidBox.Name, Repoll.Name, RevokeBox.Name}
	for _, a := range s.Answers {
		if a.Index < since || a.Answer != procedure.Submit || !slices.Contains(decisions, a.Stage) {
			continue
		}

		decided := readForm(a.Form)
		measure, boxes := a.Title, strings.Join(decided.Boxes, "、")
		if a.Stage == PollRuling.Name {
			measure = outcomeTitles[decided.Outcome]
		}
		if decided.EveryBox {
			boxes = "全部投票站"
		}
		table.AddRow(calendar.DateOf(a.At).Long(), measure, boxes, a.Note)
	}

	b.AddTable(table)
	return b
}

// outcomeTitles names the rulings on a suspended poll.
var outcomeTitles = map[elections.Measure]string{
	elections.Resume:  "恢复投票",
	elections.VoidBox: VoidBox.Title,
	elections.Repoll:  Repoll.Title,
}

// briefOfReview returns the result with what the street checks before it files it (备案), and the
// papers to compare it with.
func (i Shared) briefOfReview(ctx context.Context, in hook.Briefing, f Form, s State) (hook.Brief, error) {
	number := in.Number
	b, err := i.briefOfResult(ctx, number, f, s)
	if err != nil {
		return b, err
	}
	if err := i.addRemovals(ctx, &b, in, f, s); err != nil {
		return b, err
	}

	s.addRollChanges(&b, f)
	if tooFew := s.describeTooFewOrganisers(f, s.Pinned.Figures["organisers_least"]); tooFew != "" {
		b.Findings.Warn("election.organiser", "", "%s，未登记补推人员。", tooFew)
	}
	if s.HasEntered(Meeting.Name) && !s.met {
		b.Findings.Warn("election.no_meeting", "", "候选人见面会未登记。请向选举委员会核实是否举行。%s", f.adviseOnLateMeeting())
	}

	if last := s.LastCount().Tally; last != nil {
		if slices.ContainsFunc(last.Result.Seated, func(seat rules.Seated) bool {
			return slices.Contains(last.Women, seat.Name)
		}) {
			b.Findings.Fine("election.woman", "", "居民委员会中有妇女成员")
		} else {
			b.Findings.Warn("election.woman", "", "居民委员会中无妇女成员。")
		}
		b.Findings.Fine("election.relatives", "", "申报的近亲属未同时当选")
	}

	rulings, err := RulingsOn(ctx, i, number)
	for _, r := range rulings {
		b.Findings.Warn("election.ruling", "", "%s：%s", r.Case, r.Text)
	}
	if len(rulings) == 0 {
		b.Findings.Fine("election.ruling", "", "无选举结果申诉")
	}

	b.AddPaper("结果报告单", "election.report", number)
	b.AddPaper("备案表", "election.filing", number)
	return b, err
}
