package election

import (
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file has the checks of an election's form that need no stored data. Each problem is reported as a finding,
// which either blocks the form or only warns the user.

// checker collects the findings on a form at a stage.
type checker struct {
	form    Form
	stage   string // empty: the filing
	number  string // the number of the case
	now     time.Time
	figures map[string]int64
	sources rules.Sources
	today   calendar.Date
	procedure.Findings
	// past is true if an earlier answer is being checked again because a clerk corrects it. The workflow then deals
	// with too few or too many candidates itself.
	past bool
	// nominating is true while the announced window for nominations is open.
	nominating bool
	// vetted are all earlier nominees. One who has left the list may still be named as a relative.
	vetted []Person
	// unsettled is true if the list of people depends on votes that were refused. The list is then not checked.
	unsettled         bool
	proposed, derived map[string]any
	typedOn           calendar.Date // see reachedMilestone
	next              string        // see hook.Check.Next
}

// Check runs those checks of a stage that need only the form, not the case's history or plan of days. The empty
// stage is the filing.
func Check(f Form, stage string, figures map[string]int64, today calendar.Date) []procedure.Finding {
	ch := checker{form: f, stage: stage, figures: figures, today: today}
	if check := rulesByStage[stage].alone; check != nil {
		check(&ch)
	}
	return ch.Findings
}

func (ch *checker) requireCommunityTermAndChooser() {
	if ch.form.Community == "" {
		ch.Block("form.required", "community", "请选择社区")
	}
	if ch.form.Term < 1 || ch.form.Term > 99 {
		ch.Block("form.required", "term", "请填写届次")
	}
	if ch.form.Chooser != Assembly && ch.form.Chooser != Representatives {
		ch.Block("form.required", "chooser", "请选择选举委员会推选方式")
	}
}

// checkNames blocks a list with a blank or repeated name, or with fewer than least or more than most names. what is
// the list's label.
func (ch *checker) checkNames(field, what string, list []string, least, most int64) {
	for i, name := range list {
		switch {
		case strings.TrimSpace(name) == "":
			ch.Block("election.name", field, "%s第 %d 位未填写姓名", what, i+1)
		case elections.HasName(list[:i], name):
			ch.Block("election.name", field, "%s中“%.30s”重复，如为同名人员请加以区分", what, name)
		}
	}
	if n := int64(len(list)); n < least || n > most {
		ch.Block("election.count", field, "%s有 %d 人：应为 %d 至 %d 人%s",
			what, n, least, most, ch.sources.Note(field+"_least", field+"_most"))
	}
}

// checkCommittee checks the members and reserves of the election committee, and the meeting that chose them.
func (ch *checker) checkCommittee() {
	ch.checkNames("organisers", "选举委员会", ch.form.Organisers, ch.figures["organisers_least"],
		ch.figures["organisers_most"])
	ch.checkNames("reserves", "候补人员", ch.form.Reserves, 0, 30)
	for _, name := range ch.form.Reserves {
		if elections.HasName(ch.form.Organisers, name) {
			ch.Block("election.name", "reserves", "%s已是选举委员会成员，不得同时候补", name)
		}
	}
	ch.checkMeeting(Committee)
}

// checkMethod checks the mode of election, the numbers of seats, and the meeting that adopted them.
func (ch *checker) checkMethod() {
	if ch.form.Mode.Label() == "" {
		ch.Block("form.required", "mode", "请选择选举方式（%s第十四条）", elections.LawCommittee)
	}
	if ch.form.Chairs != 1 {
		ch.Block("election.seats", "chairs", "主任应选 1 人（%s第八条）", elections.LawCommittee)
	}
	least, most := ch.figures["committee_least"], ch.figures["committee_most"]
	all := ch.form.Chairs + ch.form.Vices + ch.form.Members
	if ch.form.Vices < 0 || ch.form.Members < 1 || all < least || all > most {
		ch.Block("election.seats", "members", "居民委员会共 %d 人：应为 %d 至 %d 人（%s第八条）",
			all, least, most, elections.LawCommittee)
	}
	if ch.form.Vices == 0 && all < least {
		ch.Block("election.seats", "vices", "居民委员会至少 %d 人：设副主任的，请填写名额", least)
	}
	ch.checkMeeting(Method)
}

// checkVoterCount blocks a number of voters outside 1 to 1,000,000.
func (ch *checker) checkVoterCount() {
	if ch.form.Voters < 1 || ch.form.Voters > maxVoters {
		ch.Block("election.voters", "voters", "请填写名单人数：%s", ch.form.Mode.Label())
	}
}

// checkNomination checks the nominees of the form. Too many are no error: a pre-selection follows.
func (ch *checker) checkNomination() {
	ch.checkNominees(ch.form.People)
	ch.checkContests(anyMore)
}

// checkNominees checks each person's particulars, nominators, office and relative, and warns of nominated election
// committee members.
func (ch *checker) checkNominees(people []Person) {
	for _, p := range people {
		if p.Sex != female && p.Sex != "male" {
			ch.Block("form.required", ch.form.personCell(p, "sex"), "请选择%s的性别", p.Name)
		}

		switch {
		case p.By == ByVoters && p.Signed == 0:
			ch.Block("election.nominators", ch.form.personCell(p, "signed"),
				"请填写%s的联名人数：须有 %d 名以上选民联合提名（%s第十八条）",
				p.Name, ch.figures["nominators"], elections.LawCommittee)
		case p.By == ByVoters && p.Signed < ch.figures["nominators"]:
			ch.Block("election.nominators", ch.form.personCell(p, "signed"),
				"%s由 %d 名选民联合提名，人数不足：须有 %d 名以上（%s第十八条）",
				p.Name, p.Signed, ch.figures["nominators"], elections.LawCommittee)
		case p.By != ByVoters && p.By != ByParty:
			ch.Block("form.required", ch.form.personCell(p, "by"), "请选择%s的提名方式", p.Name)
		}

		if !ch.form.hasSeatsFor(p.Office) {
			ch.Block("election.office", ch.form.personCell(p, "office"),
				"%s被提名的职务本次无名额，请改为应选职务或将其移出名单", p.Name)
		}
		ch.checkAgainstSitting(p)
		ch.checkParticulars(p)

		earlier := slices.ContainsFunc(ch.vetted, func(o Person) bool { return o.isAmong([]string{p.Relative}) })
		if p.Relative != "" && ch.form.declaredRelativeOf(p) == "" && !earlier &&
			!elections.HasName(ch.form.stillUnfit(), p.Relative) {
			ch.Block("election.relative", "people",
				"%s的近亲属“%.30s”不是被提名人。请仅填写同时被提名的近亲属，同名人员按“姓名（名单编号）”格式填写",
				p.Name, p.Relative)
		}
	}
	ch.warnOfNominatedOrganisers()
}

func (ch *checker) checkFinalListAndVoterCount() {
	ch.checkVoterCount()
	ch.checkContests(exactly)
}

// margin says which numbers of candidates for an office a stage accepts.
type margin int

const (
	exactly  margin = iota // more than seats, and no more than may stand
	anyMore                // a pre-selection follows
	anyFewer               // a further nomination follows
)

// checkDistinct blocks a person who is listed twice among the nominees.
func (ch *checker) checkDistinct() {
	for i, p := range ch.form.People {
		at := slices.IndexFunc(ch.form.People[:i], func(o Person) bool {
			return voterKey(o.Name, o.No) == voterKey(p.Name, p.No) || identity.SameName(o.Name, p.Name)
		})
		if at >= 0 {
			ch.Block(rules.CodeSheetNames, ch.form.personField(i),
				"%s的姓名重复：一人只能接受一个职务的提名（%s）。如为两位同名选民，请分别填写名单编号",
				p.Name, ch.sources.Citation(provisionOneOffice))
		}
	}
}

// checkContests blocks an unlawful list of candidates, such as one with duplicates, or too many or too few
// for an office. anyMore tolerates too many, and anyFewer also too few. While nominations are open, too few
// only get a warning.
func (ch *checker) checkContests(allowed margin) {
	ch.checkDistinct()
	e, err := ch.form.Election(ch.figures)
	if err != nil {
		ch.Block("election.rule", "people", "%v", err)
		return
	}

	if allowed != exactly {
		e.Rule.MarginHead, e.Rule.MarginMembers = 1000, 1000
	}

	for _, f := range e.Faults() {
		twice := f.Code == rules.CodeSheetNames && strings.TrimSpace(f.Name) != ""
		tooFew := f.Code == rules.CodeElection && f.Office != ""
		key := marginFigure(f.Office)
		if tooFew &&
			slices.ContainsFunc(e.Contests, func(c rules.Contest) bool { return c.Office == f.Office && !c.Short() }) {
			f.Text += "（" + ch.sources.Citation(key) + "）" // too many
		}
		switch {
		case twice, tooFew && allowed == anyFewer:
		case tooFew && ch.past && len(ch.form.People) > 0:
			ch.Warn(f.Code, "people", "%s。人数不足的须补充提名，过多的须预选", strings.TrimSuffix(f.Text, "。"))
		case tooFew && ch.nominating && len(ch.form.People) > 0:
			ch.Warn(f.Code, "people", "%s。可先行登记，补足后再提交街道审查", strings.TrimSuffix(f.Text, "。"))
		default:
			ch.Block(f.Code, "people", "%s", f.Text)
		}
	}
}

// checkPollingPlaces checks the polling hours and stations, and that no candidate is on the staff.
func (ch *checker) checkPollingPlaces() {
	ch.checkHours()
	if len(ch.form.Stations) == 0 {
		ch.Block("form.required", "stations", "请至少填写一个投票站")
	}

	var names []string
	for _, s := range ch.form.Stations {
		if strings.TrimSpace(s.Name) == "" || elections.HasName(names, s.Name) {
			ch.Block("election.station", "stations", "投票站“%.30s”的名称为空或重复", s.Name)
		}
		names = append(names, s.Name)
		if s.Mobile < 0 || s.Mobile > ch.form.Voters {
			ch.Block("election.station", "stations", "“%.30s”的流动投票人数应在 0 至 %d 之间", s.Name, ch.form.Voters)
		}
	}

	for i, s := range ch.form.Staff {
		if ch.form.isNominee(s.Name, s.No) {
			ch.Block("election.staff", rowField("staff", i),
				"%s是候选人，不得担任选举工作人员或代写人（%s）。请更换人员；如为同名选民，请填写名单编号",
				s.Name, ch.sources.Citation(provisionStaff))
		}
	}

	if ch.form.Mode == rules.ResidentReps && len(ch.form.Stations) > 1 {
		ch.Block("election.station", "stations", "由居民代表选举的，集中召开一次会议投票，仅设一个投票站（%s第十九条）",
			elections.LawCommittee)
	}
}

// checkProxies blocks incomplete or repeated proxies, and unlawful ones (art. 19), such as those to a candidate or too
// many to one agent.
func (ch *checker) checkProxies() {
	if ch.form.Mode == rules.ResidentReps && len(ch.form.Proxies) > 0 {
		ch.Block("election.proxy", "proxies", "由居民代表选举的，不得委托投票（%s第十九条）", elections.LawCommittee)
		return
	}

	most := int(ch.figures["proxies_most"])
	agents, voters := map[string]int{}, map[string]bool{}
	for i, p := range ch.form.Proxies {
		voter, agent := voterKey(p.Voter, p.VoterNo), voterKey(p.Agent, p.AgentNo)
		switch {
		case strings.TrimSpace(p.Voter) == "" || strings.TrimSpace(p.Agent) == "" || voter == agent:
			ch.Block("election.proxy", rowField("proxies", i), "第 %d 项须写明委托人和受托人，且不得为同一人", i+1)
			continue
		case voters[voter]:
			ch.Block("election.proxy", rowField("proxies", i), "%s重复委托。如为两位同名选民，请分别填写名单编号",
				p.Voter)
		}

		if ch.form.isNominee(p.Agent, p.AgentNo) {
			ch.Block("election.proxy", rowField("proxies", i), "%s是候选人，不得接受委托（%s第十九条）",
				p.Agent, elections.LawCommittee)
		}
		voters[voter] = true
		agents[agent]++
		if agents[agent] > most {
			ch.Block("election.proxy", rowField("proxies", i), "%s已接受 %d 人以上的委托：每人最多 %d 人（%s第十九条）",
				p.Agent, most+1, most, elections.LawCommittee)
		}
	}

	for i, p := range ch.form.Proxies {
		if voters[voterKey(p.Agent, p.AgentNo)] {
			ch.Block("election.proxy", rowField("proxies", i), "%s已委托他人，不得再接受委托（%s）",
				p.Agent, rules.SystemDefault)
		}
	}
}

// checkNextBallotDay checks the day and hours of a further ballot against the limits that run from the election day.
func (ch *checker) checkNextBallotDay() {
	within := int(ch.figures["second_ballot"])
	last := ch.form.Day.AddDays(within)
	// The limit exists because this ballot reuses the old roll of voters. A ballot that is already overdue must still
	// be held, so the limit is never less than "within" days from today.
	limit := calendar.Later(ch.form.Day.AddDays(int(ch.figures["postponement"])), ch.today.AddDays(within))
	switch {
	case ch.form.Next.IsZero():
		ch.Block("form.required", "next", "请选择再次投票的日期")
	case ch.form.Next.Before(ch.today):
		ch.Block("election.next", "next", "再次投票的日期不得早于今天")
	case ch.figures["postponement"] > 0 && ch.form.Next.After(limit):
		ch.Block("election.next", "next",
			"另行选举应在%s以前举行，并沿用原选民名单（%s）：请尽早安排，不得晚于%s",
			last.Seen(ch.today.Start()), ch.sources.Citation("second_ballot"), limit.Seen(ch.today.Start()))
	case ch.form.Next.After(last):
		ch.Warn("election.next", "next", "另行选举的最迟日期为%s（%s）",
			last.Seen(ch.today.Start()), ch.sources.Citation("second_ballot"))
	}

	ch.checkNextHours()
}

func (ch *checker) checkElectionDayInFuture() {
	if !ch.form.Day.After(ch.today) {
		ch.Block("election.day", "day", "新的选举日须晚于今天")
	}
}

// maxBarred is the most names that Form.Barred may hold. That list grows with every ruling that
// voids a winner's election.
const maxBarred = 60

func (ch *checker) checkBarredNames() {
	ch.checkNames("barred", "当选无效人员", ch.form.Barred, 1, maxBarred)
}

func (ch *checker) checkSupervisorNames() {
	ch.checkNames("supervisors", "居务监督委员会", ch.form.Supervisors, 1, 99)
}
