package recall

import (
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// Context is what the form of a recall is validated against.
type Context struct {
	committee.Context
	Earlier []Earlier
}

// Earlier is another recall of the same community.
type Earlier struct {
	Number string
	People []string      // the members who were not recalled, or are still to be voted on
	Again  calendar.Date // the last day on which a new recall on the same facts is barred; zero if this recall is still open
}

type checker struct {
	Form
	Context
	procedure.Findings
}

// rulesByStage has for each stage that brings a form its check, and the values that it proposes for empty fields. The empty stage is the
// filing. For the incidents at polling stations, see election.Polling.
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
	k := checker{Form: f, Context: c}
	if check := rulesByStage[stage].check; check != nil {
		check(&k)
	}
	return k.Findings
}

// checkDefence adds findings on the stage Defence: the length of the member's statement, and the street's verified number of voters.
func (k *checker) checkDefence() {
	if utf8.RuneCountInString(k.Defence) > 2000 {
		k.Block("form.required", "defence", "申辩意见最多 2000 字")
	}
	k.checkVerifiedVoters()
	k.warnIfUnverified()
}

// checkRepeatedVote adds findings unless the repeated vote is after today and has valid polling hours.
func (k *checker) checkRepeatedVote() {
	if !k.Next.After(k.Today) {
		k.Block("election.next", "next", "请选择重新投票的日期，须晚于今天")
	}
	k.Findings = append(k.Findings, election.CheckHours(k.Hours)...)
}

// checkFiling adds findings on a new recall's day of receipt, reasons, signatures, named members, member count and number of voters.
func (k *checker) checkFiling() {
	switch {
	case k.Received.IsZero() || k.Received.After(k.Today):
		k.Block("recall.received", "received", "请填写收到罢免要求的日期，不能晚于今天")
	case k.lastVotingDay(k.Figures).Before(k.Today):
		k.Warn("recall.late", "received", "收到罢免要求已超过 %d 个月，本应在%s以前投票：请尽快办理（%s）", k.Figures["recall_vote"], k.lastVotingDay(k.Figures).Long(), k.Sources.Cite("recall_vote"))
	}
	if n := utf8.RuneCountInString(k.Reasons); strings.TrimSpace(k.Reasons) == "" || n > 2000 {
		k.Block("recall.reasons", "reasons", "罢免要求须写明事实和理由，最多 2000 字（%s第二十条）", electing.LawCommittee)
	}
	k.checkPetition()
	k.checkPeople()
	committee.CheckMemberCount(&k.Findings, k.Committee, k.Serving)
	k.checkVerifiedVoters()
}

// checkVerifiedVoters blocks a street-verified number of voters that is out of range, and warns if it differs from the last roll.
func (k *checker) checkVerifiedVoters() {
	switch {
	case k.Verified < 0 || k.Verified > 1_000_000:
		k.Block("election.voters", "verified", "请核对有权投票的人数")
	case k.Verified > 0:
		committee.CheckElectorate(&k.Findings, k.Rolls, k.Committee.Mode, "verified", k.Verified, k.RollNote)
	}
}

// warnIfUnverified adds a Doubt if the petition says that the last roll is out of date, and the street has verified no number of voters.
func (k *checker) warnIfUnverified() {
	roll := k.Rolls[k.By]
	if k.Verified == 0 && k.By == k.Committee.Mode && roll.Voters > 0 && k.All != roll.Voters && strings.TrimSpace(k.RollNote) != "" {
		k.Doubt("recall.verified", "verified", "联名时填写的全体人数是 %d 人，%s 的选民名单上是 %d 人，街道没有填写核定的人数。过半数按有权投票的人数计算（%s第二十条）",
			k.All, roll.Case, roll.Voters, electing.LawCommittee)
	}
}

// checkVoters blocks the form's number of voters if it is out of range or differs from the number that the street has verified.
// Without a verified number, it warns if the form's number differs from the last roll or, lacking a roll, from the petition.
func (k *checker) checkVoters() {
	voters, source := k.knownVoters(k.Mode, k.Rolls)
	switch {
	case k.Voters < 1 || k.Voters > 1_000_000:
		k.Block("election.voters", "voters", "请填写有权投票的人数")
	case voters > 0 && k.Voters != voters && k.Verified == 0:
		k.Doubt("recall.voters", "voters", "有权投票的人数，%s是 %d 人，现在填的是 %d 人，没有经过街道核定。过半数按它计算（%s第二十条），请核对", source, voters, k.Voters, electing.LawCommittee)
	case voters > 0 && k.Voters != voters:
		k.Block("recall.voters", "voters", "有权投票的人数，%s是 %d 人，这里填写的是 %d 人：过半数按它计算（%s第二十条），请填写 %d", source, voters, k.Voters, electing.LawCommittee, voters)
	case voters == 0 && k.By == k.Mode && k.Voters != k.All:
		k.Warn("recall.voters", "voters", "联名时的全体人数是 %d 人，这里填写的是 %d 人：请核对", k.All, k.Voters)
	}
}

// checkPetition blocks a petition signed by too small a share of its group (art. 20), and warns if no roll confirms the group's size.
func (k *checker) checkPetition() {
	if k.By.Label() == "" {
		k.Block("form.required", "by", "请选择由谁联名")
		return
	}
	if k.All > 0 {
		committee.CheckElectorate(&k.Findings, k.Rolls, k.By, "all", k.All, k.RollNote)
	}
	t, err := rules.RecallPetition(k.By, k.Signed, k.All)
	switch roll := k.Rolls.LowerBound(rules.AllVoters); {
	case err != nil:
		k.Block("recall.petition", "signed", "请填写联名人数和全体人数，联名的不能多于全体")
	case !t.Pass:
		k.Block("recall.petition", "signed", "联名 %d 人，全体 %d 人，须%s：至少要有 %d 人（%s）", k.Signed, k.All, t.Ratio, t.Least(k.All), t.Article)
	case roll.Voters > 0 && k.Rolls.LowerBound(k.By).Voters == 0:
		k.Warn("recall.base", "all", "本平台没有%s的名单，无法核对全体人数 %d 人（%s 的选民名单上有 %d 人）：请街道核实", k.By.Label(), k.All, roll.Case, roll.Voters)
	}
}

// checkPeople adds findings unless each person to be recalled is named once, holds the stated office and passes checkEarlierRecalls.
func (k *checker) checkPeople() {
	if len(k.People) == 0 {
		k.Block("form.required", "people", "请填写被提出罢免的成员")
	}
	names := k.memberNames()
	for i, p := range k.People {
		switch {
		case strings.TrimSpace(p.Name) == "" || electing.HasName(names[:i], p.Name):
			k.Block("election.name", "people", "第 %d 位没有写姓名，或者写了两次", i+1)
			continue
		case !slices.Contains([]rules.Office{rules.Chair, rules.ViceChair, rules.Member}, p.Office):
			k.Block("form.required", "people", "请选择%s的职务", p.Name)
		}
		committee.CheckMember(&k.Findings, k.Committee, "people", p.Name)
		if m, sits := k.Committee.Find(p.Name); sits && m.Office != p.Office {
			k.Block("committee.office", "people", "%s的职务是%s", p.Name, m.Office.Label())
		}
		k.checkEarlierRecalls(p.Name)
	}
}

// checkEarlierRecalls blocks if a recall of this member is open or failed recently. After a failure, stated new facts make it a warning.
func (k *checker) checkEarlierRecalls(name string) {
	for _, e := range k.Earlier {
		if !electing.HasName(e.People, name) {
			continue
		}
		switch {
		case e.Again.IsZero():
			k.Block("recall.running", "people", "对%s的罢免 %s 还没有办结", name, e.Number)
		case k.Today.After(e.Again):
		case strings.TrimSpace(k.Fresh) == "":
			k.Block("recall.again", "fresh", "对%s的罢免 %s 没有通过，%s以前（含当日）不能以同一事实再次提出（%s）。有新的事实的，请在这里写明", name, e.Number, e.Again.Long(), k.Sources.Cite("recall_again"))
		default:
			k.Warn("recall.again", "fresh", "对%s的罢免 %s 没有通过：请核实这次提出的是新的事实", name, e.Number)
		}
	}
}

// checkCall checks the mode, number of voters, day, hours and stations of the vote that is being called.
func (k *checker) checkCall() {
	switch known := k.Committee; {
	case k.Mode.Label() == "":
		k.Block("form.required", "mode", "请选择投票方式")
	case known.Known() && known.Mode != k.Mode:
		k.Block("recall.mode", "mode", "本届居民委员会由%s选举，罢免也由%s投票（%s第二十条）", known.Mode.Label(), known.Mode.Label(), electing.LawCommittee)
	}
	k.checkVoters()
	notice, latest := int(k.Figures["meeting_notice"]), k.lastVotingDay(k.Figures)
	switch {
	case !k.Day.After(k.Today):
		k.Block("election.day", "day", "请选择投票日，须晚于今天")
	case k.Day.After(latest) && k.Today.AddDays(notice).After(latest):
		k.Warn("recall.late", "day", "本应在%s以前投票：请尽快安排（%s）", latest.Long(), k.Sources.Cite("recall_vote"))
	case k.Day.After(latest):
		k.Block("recall.late", "day", "最迟%s投票：收到罢免要求后 %d 个月内（%s）", latest.Long(), k.Figures["recall_vote"], k.Sources.Cite("recall_vote"))
	case k.Today.AddDays(notice).After(k.Day):
		k.Warn("recall.notice", "day", "投票一般提前 %d 日通知，特殊情况除外（%s第二十六条）", notice, electing.LawCommittee)
	}
	place := election.Form{Hours: k.Hours, Stations: k.Stations, Voters: k.Voters, Mode: k.Mode}
	k.Findings = append(k.Findings, election.Check(place, election.Place.Name, k.Figures, k.Today)...)
}
