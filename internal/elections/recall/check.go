package recall

import (
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file validates the form of a recall, in which residents petition and then vote to remove members of their
// committee.

// Context is what the form of a recall is validated against.
type Context struct {
	committee.Context
	Earlier []Earlier
}

// Earlier is another recall of the same community.
type Earlier struct {
	Number string
	People []string // the members who were not recalled, or are still to be voted on
	// the last day on which a new recall on the same facts is barred; zero if this recall is still open
	Again calendar.Date
}

type checker struct {
	Form
	Context
	procedure.Findings
}

// rulesByStage has for each stage that brings a form its check, and the values that it proposes for empty fields. The
// empty stage is the filing. For the incidents at polling stations, see election.Polling.
var rulesByStage = map[string]struct {
	check   func(*checker)
	propose func(Form, committee.Context) map[string]any
}{
	"":           {check: (*checker).checkFiling, propose: proposeFiling},
	Defence.Name: {check: (*checker).checkDefence},
	Call.Name:    {check: (*checker).checkCall, propose: proposeCall},
	MoveDay.Name: {check: (*checker).checkNewDay},
	Again.Name:   {check: (*checker).checkRepeatedVote},
}

// Examine validates a form at a stage; the empty stage is the filing.
func Examine(f Form, stage string, c Context) []procedure.Finding {
	ch := checker{Form: f, Context: c}
	if check := rulesByStage[stage].check; check != nil {
		check(&ch)
	}
	return ch.Findings
}

// checkDefence adds findings on the stage Defence: the length of the member's statement, and the street's verified
// number of voters.
func (ch *checker) checkDefence() {
	if utf8.RuneCountInString(ch.Defence) > 2000 {
		ch.Block("form.required", "defence", "申辩意见最多 2000 字")
	}
	ch.checkVerifiedVoters()
	ch.warnIfUnverified()
}

// checkRepeatedVote adds findings unless the repeated vote is after today and has valid polling hours.
func (ch *checker) checkRepeatedVote() {
	if !ch.Next.After(ch.Today) {
		ch.Block("election.next", "next", "请选择重新投票的日期，须晚于今天")
	}
	ch.Findings = append(ch.Findings, election.CheckHours(ch.Hours)...)
}

// checkFiling adds findings on a new recall's day of receipt, reasons, signatures, named members, member count and
// number of voters.
func (ch *checker) checkFiling() {
	ch.BlockDistantDay("received", ch.Received, ch.Today)
	switch {
	case ch.Received.IsZero() || ch.Received.After(ch.Today):
		ch.Block("recall.received", "received", "请填写收到罢免要求的日期，不得晚于今天")
	case ch.lastVotingDay(ch.Figures).Before(ch.Today):
		ch.Warn("recall.late", "received", "收到罢免要求已超过 %d 个月，本应在%s以前投票：请尽快办理（%s）",
			ch.Figures["recall_vote"], ch.lastVotingDay(ch.Figures).Long(), ch.Sources.Citation("recall_vote"))
	}

	if n := utf8.RuneCountInString(ch.Reasons); strings.TrimSpace(ch.Reasons) == "" || n > 2000 {
		ch.Block("recall.reasons", "reasons", "罢免要求须写明事实和理由，最多 2000 字（%s第二十条）",
			elections.LawCommittee)
	}
	ch.checkPetition()
	ch.checkPeople()
	committee.CheckMemberCount(&ch.Findings, ch.Committee, ch.Serving)
	ch.checkVerifiedVoters()
}

// checkVerifiedVoters blocks a street-verified number of voters that is out of range, and warns if it differs
// from the last roll.
func (ch *checker) checkVerifiedVoters() {
	switch {
	case ch.Verified < 0 || ch.Verified > 1_000_000:
		ch.Block("election.voters", "verified", "请核对有权投票的人数")
	case ch.Verified > 0:
		committee.CheckElectorate(&ch.Findings, ch.Rolls, ch.Committee.Mode, "verified", ch.Verified, ch.RollNote)
	}
}

// warnIfUnverified adds a Doubt if the petition says that the last roll is out of date, and the street has verified no
// number of voters.
func (ch *checker) warnIfUnverified() {
	roll := ch.Rolls[ch.By]
	if ch.Verified == 0 && ch.By == ch.Committee.Mode && roll.Voters > 0 && ch.All != roll.Voters &&
		strings.TrimSpace(ch.RollNote) != "" {
		ch.Doubt("recall.verified", "verified",
			"联名时填写的全体人数为 %d 人，%s 的选民名单上为 %d 人，街道未填写核定的人数。过半数按有权投票的人数计算（%s第二十条）",
			ch.All, roll.Case, roll.Voters, elections.LawCommittee)
	}
}

// checkVoters blocks the form's number of voters if it is out of range or differs from the number that the street has
// verified. Without a verified number, it warns if the form's number differs from the last roll or, lacking a roll,
// from the petition. If representatives vote, that number is the length of their list.
func (ch *checker) checkVoters() {
	if ch.Mode == rules.ResidentReps {
		ch.Findings = append(ch.Findings, election.CheckRepresentatives(ch.Representatives)...)
		if ch.Voters = int64(len(ch.Representatives)); ch.Voters == 0 {
			return
		}
	}

	voters, source := ch.knownVoters(ch.Mode, ch.Rolls)
	switch {
	case ch.Voters < 1 || ch.Voters > 1_000_000:
		ch.Block("election.voters", "voters", "请填写有权投票的人数")
	case voters > 0 && ch.Voters != voters && ch.Verified == 0:
		ch.Doubt("recall.voters", "voters",
			"%s有权投票的人数为 %d 人，当前填写为 %d 人，未经街道核定。过半数按该人数计算（%s第二十条），请核对",
			source, voters, ch.Voters, elections.LawCommittee)
	case voters > 0 && ch.Voters != voters:
		ch.Block("recall.voters", "voters",
			"%s有权投票的人数为 %d 人，当前填写为 %d 人：过半数按该人数计算（%s第二十条），请填写 %d",
			source, voters, ch.Voters, elections.LawCommittee, voters)
	case voters == 0 && ch.By == ch.Mode && ch.Voters != ch.All:
		ch.Warn("recall.voters", "voters", "联名时的全体人数为 %d 人，当前填写为 %d 人：请核对", ch.All, ch.Voters)
	}
}

// checkPetition blocks a petition signed by too small a share of its group (art. 20), and warns if no roll confirms
// the group's size.
func (ch *checker) checkPetition() {
	if ch.By.Label() == "" {
		ch.Block("form.required", "by", "请选择联名主体")
		return
	}

	if ch.All > 0 {
		committee.CheckElectorate(&ch.Findings, ch.Rolls, ch.By, "all", ch.All, ch.RollNote)
	}

	t, err := rules.RecallPetition(ch.By, ch.Signed, ch.All)
	switch roll := ch.Rolls.LowerBound(rules.AllVoters); {
	case err != nil:
		ch.Block("recall.petition", "signed", "请填写联名人数和全体人数，联名人数不得多于全体人数")
	case !t.Pass:
		ch.Block("recall.petition", "signed", "联名 %d 人，全体 %d 人，须%s：至少需 %d 人（%s）",
			ch.Signed, ch.All, t.Ratio, t.Least(ch.All), t.Article)
	case roll.Voters > 0 && ch.Rolls.LowerBound(ch.By).Voters == 0:
		ch.Warn("recall.base", "all",
			"本平台无%s的名单，无法核对全体人数 %d 人（%s 的选民名单共 %d 人）：请街道核实",
			ch.By.Label(), ch.All, roll.Case, roll.Voters)
	}
}

// checkPeople adds findings unless each person to be recalled is named once, holds the stated office and passes
// checkEarlierRecalls.
func (ch *checker) checkPeople() {
	if len(ch.People) == 0 {
		ch.Block("form.required", "people", "请填写被提出罢免的成员")
	}
	names := ch.memberNames()
	for i, p := range ch.People {
		switch {
		case strings.TrimSpace(p.Name) == "" || elections.HasName(names[:i], p.Name):
			ch.Block("election.name", "people", "第 %d 位成员的姓名未填写或重复", i+1)
			continue
		case !slices.Contains([]rules.Office{rules.Chair, rules.ViceChair, rules.Member}, p.Office):
			ch.Block("form.required", "people", "请选择%s的职务", p.Name)
		}
		committee.CheckMember(&ch.Findings, ch.Committee, "people", p.Name)
		if m, sits := ch.Committee.Find(p.Name); sits && m.Office != p.Office {
			ch.Block("committee.office", "people", "%s的职务应为%s", p.Name, m.Office.Label())
		}
		ch.checkEarlierRecalls(p.Name)
	}
}

// checkEarlierRecalls blocks if a recall of this member is open or failed recently. After a failure, stated new facts
// make it a warning.
func (ch *checker) checkEarlierRecalls(name string) {
	for _, e := range ch.Earlier {
		if !elections.HasName(e.People, name) {
			continue
		}
		switch {
		case e.Again.IsZero():
			ch.Block("recall.running", "people", "对%s的罢免 %s 尚未办结", name, e.Number)
		case ch.Today.After(e.Again):
		case strings.TrimSpace(ch.Fresh) == "":
			ch.Block("recall.again", "fresh",
				"对%s的罢免 %s 未通过，%s前（含当日）不得以同一事实再次提出（%s）。有新的事实的，请在此写明",
				name, e.Number, e.Again.Long(), ch.Sources.Citation("recall_again"))
		default:
			ch.Warn("recall.again", "fresh", "对%s的罢免 %s 未通过：请核实本次提出的是否为新的事实", name, e.Number)
		}
	}
}

// checkCall checks the mode, number of voters, day, hours and stations of the vote that is being called.
func (ch *checker) checkCall() {
	switch known := ch.Committee; {
	case ch.Mode.Label() == "":
		ch.Block("form.required", "mode", "请选择投票方式")
	case known.Known() && known.Mode != ch.Mode:
		ch.Block("recall.mode", "mode", "本届居民委员会由%s选举，罢免也由%s投票（%s第二十条）",
			known.Mode.Label(), known.Mode.Label(), elections.LawCommittee)
	}

	ch.checkVoters()
	notice, latest := int(ch.Figures["meeting_notice"]), ch.lastVotingDay(ch.Figures)
	isDefault := ch.Sources.Cite("recall_vote") == rules.PlatformDefault
	switch {
	case !ch.Day.After(ch.Today):
		ch.Block("election.day", "day", "请选择投票日，须晚于今天")
	case ch.Day.After(latest) && (isDefault || ch.Today.AddDays(notice).After(latest)):
		ch.Warn("recall.late", "day", "本应在%s以前投票：请尽快安排（%s）",
			latest.Long(), ch.Sources.Citation("recall_vote"))
	case ch.Day.After(latest):
		ch.Block("recall.late", "day", "最迟于%s投票：收到罢免要求后 %d 个月内（%s）",
			latest.Long(), ch.Figures["recall_vote"], ch.Sources.Citation("recall_vote"))
	case ch.Today.AddDays(notice).After(ch.Day):
		ch.Warn("recall.notice", "day", "投票一般提前 %d 日通知，特殊情况除外（%s第二十六条）",
			notice, elections.LawCommittee)
	}

	place := election.Form{Hours: ch.Hours, Stations: ch.Stations, Voters: ch.Voters, Mode: ch.Mode}
	ch.Findings = append(ch.Findings, election.Check(place, election.Place.Name, ch.Figures, ch.Today)...)
}
