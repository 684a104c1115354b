package byelection

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Form holds what users enter for a by-election, which fills vacant seats. It is an election's form for those seats,
// and also lists the members who stay in office.
type Form struct {
	election.Form
	Since calendar.Date     `json:"since,omitzero"` // the day on which the seat became vacant
	Size  int64             `json:"size,omitempty"` // seats of the whole committee
	Stay  []election.Member `json:"sitting,omitempty"`
}

// Parse decodes a form strictly, marks it as a by-election, normalises its people and appends the added
// stations to Stations.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	f.Partial, f.Sitting = true, f.Stay
	f.Normalize()
	f.Stations = f.AllStations(f.Stations)
	return f, err
}

// Facts holds the values of the form that the workflow needs for its decisions.
type Facts = election.Facts

// Facts returns the form's numbers and planned days for the workflow; without a polling day, only the title,
// community and street.
func (f Form) Facts(r procedure.Rules, cal *calendar.Calendar, community, street string) (Facts, error) {
	if f.Day.IsZero() {
		return Facts{
			Title:     community + "居民委员会补选",
			Community: f.Community,
			Name:      community,
			Street:    street,
			Partial:   true,
			Version:   f.Version,
		}, nil
	}
	return f.Form.Facts(r, cal, community, street)
}

// Context is what the form of a by-election is validated against.
type Context = committee.Context

type checker struct {
	Form
	Context
	procedure.Findings
}

// Examine validates a form at a stage; the empty stage is the filing. The plan of its days is validated separately.
func Examine(f Form, stage string, c Context) []procedure.Finding {
	ch := checker{Form: f, Context: c}
	switch stage {
	case "":
		if f.Since.IsZero() || f.Since.After(c.Today) {
			ch.Block("by_election.since", "since", "请填写出缺日期，且不得晚于今天")
		}
		ch.BlockDistantDay("since", f.Since, c.Today)
		if c.Committee.Known() && int64(len(c.Committee.Members)) >= c.Committee.Size() {
			ch.Block("by_election.full", "community", "居民委员会共 %d 名，现有 %d 名，无缺额（%s第二十四条）",
				c.Committee.Size(), len(c.Committee.Members), elections.LawCommittee)
		}
	case Scheme.Name:
		ch.checkScheme()
	default:
		return election.Check(f.Form, stage, c.Figures, c.Today)
	}
	return ch.Findings
}

// checkScheme checks a by-election's mode, number of voters, sitting members, seats and polling day.
func (ch *checker) checkScheme() {
	if ch.Mode.Label() == "" {
		ch.Block("form.required", "mode", "请选择补选方式（%s第二十四条）", elections.LawCommittee)
	}

	if !ch.Enrolled {
		ch.checkVoters()
	}
	ch.checkSittingMembers()
	ch.checkSeats()
	if ch.Day.IsZero() {
		ch.Block("form.required", "day", "请选择投票日")
		return
	}

	left := int64(len(ch.Stay))
	latest := ch.Since.AddMonths(int(ch.Figures["vacancy"]))
	if committee.IsTooSmall(left, ch.Figures) && ch.Day.After(latest) {
		first := "plan_nomination_from"
		if ch.Enrolled {
			first = "plan_registration_from"
		}
		report := ch.Block
		if ch.Today.AddDays(int(ch.Figures[first])).After(latest) {
			report = ch.Warn
		}
		report("by_election.late", "day", "居民委员会现有 %d 人，不足 %d 人：应在%s以前补选（%s）",
			left, ch.Figures["committee_least"], latest.Long(), ch.Sources.Citation("vacancy"))
	}
}

// checkVoters checks who votes in a by-election without its own roll, and compares their number with the last roll.
func (ch *checker) checkVoters() {
	if ch.Mode == rules.ResidentReps {
		ch.Findings = append(ch.Findings, election.CheckRepresentatives(ch.Representatives)...)
		if ch.Voters = int64(len(ch.Representatives)); ch.Voters == 0 {
			return
		}
	}

	switch roll := ch.Rolls[ch.Mode]; {
	case ch.Voters < 1 || ch.Voters > 1_000_000:
		ch.Block("election.voters", "voters", "请填写名单人数")
	case roll.Voters > 0 && ch.Voters != roll.Voters:
		ch.Doubt("election.voters", "voters",
			"补选沿用 %s 的选民名单，名单共 %d 人，当前填写为 %d 人。补选是否有效按填写的人数计算，请核对",
			roll.Case, roll.Voters, ch.Voters)
	}
}

// checkSittingMembers compares the form's sitting members with the recorded committee.
func (ch *checker) checkSittingMembers() {
	names := make([]string, len(ch.Stay))
	for i, m := range ch.Stay {
		names[i] = m.Name
		if strings.TrimSpace(m.Name) == "" || elections.HasName(names[:i], m.Name) {
			ch.Block("election.name", "sitting", "第 %d 位现任成员的姓名未填写或重复", i+1)
		}
		if (m.Sex != "female" && m.Sex != "male") ||
			!slices.Contains([]rules.Office{rules.Chair, rules.ViceChair, rules.Member}, m.Office) {
			ch.Block("form.required", "sitting", "请选择%s的职务和性别", m.Name)
		}

		committee.CheckMember(&ch.Findings, ch.Committee, "sitting", m.Name)
		switch known, sits := ch.Committee.Find(m.Name); {
		case !sits:
		case known.Office != m.Office:
			ch.Block("committee.office", "sitting", "%s的职务应为%s", m.Name, known.Office.Label())
		case known.Sex == m.Sex:
		case elections.HasName(ch.Committee.Vetted, m.Name):
			ch.Block("committee.sex", "sitting",
				"%s的性别与资格审查时登记的不一致。性别影响补选是否保留妇女名额（%s第八条），请按原登记信息填写",
				m.Name, elections.LawCommittee)
		default:
			ch.Warn("committee.sex", "sitting",
				"%s的性别与当选时登记的不一致，请核对。性别影响补选是否保留妇女名额（%s第八条）",
				m.Name, elections.LawCommittee)
		}
	}
	for _, m := range ch.Committee.Members {
		if !elections.HasName(names, m.Name) {
			ch.Block("by_election.sitting", "sitting", "%s是现任成员，但未列入名单", m.Name)
		}
	}
}

// checkSeats checks the committee's size, and that the seats to be filled are vacant and bring it to the legal minimum.
// Vacancies are counted by office if the committee is on record, and otherwise from the form.
func (ch *checker) checkSeats() {
	least, most := ch.Figures["committee_least"], ch.Figures["committee_most"]
	if ch.Size < least || ch.Size > most || (ch.Committee.Known() && ch.Size != ch.Committee.Size()) {
		text := fmt.Sprintf("应为 %d 至 %d 名", least, most)
		if ch.Committee.Known() {
			text = fmt.Sprintf("本届确定为 %d 名", ch.Committee.Size())
		}
		ch.Block("by_election.size", "size", "居民委员会成员总数：%s（%s第八条）", text, elections.LawCommittee)
		return
	}

	wanted, open := ch.Chairs+ch.Vices+ch.Members, ch.Size-int64(len(ch.Stay))
	switch {
	case ch.Chairs < 0 || ch.Vices < 0 || ch.Members < 0 || wanted < 1:
		ch.Block("by_election.seats", "members", "请填写补选的名额")
	case wanted > open:
		ch.Block("by_election.seats", "members",
			"居民委员会共 %d 名，现有 %d 名，缺 %d 名：不得补选 %d 名（%s第二十四条）",
			ch.Size, len(ch.Stay), open, wanted, elections.LawCommittee)
	case ch.Chairs > 1 ||
		(ch.Chairs == 1 &&
			slices.ContainsFunc(ch.Stay, func(m election.Member) bool { return m.Office == rules.Chair })):
		ch.Block("by_election.seats", "chairs", "主任仅设 1 名，当前无缺额（%s第八条）", elections.LawCommittee)
	case ch.Committee.Known() && ch.Vices > ch.Committee.Open(rules.ViceChair):
		ch.Block("by_election.seats", "vices", "副主任缺 %d 名（%s第二十四条）",
			ch.Committee.Open(rules.ViceChair), elections.LawCommittee)
	case ch.Committee.Known() && ch.Form.Members > ch.Committee.Open(rules.Member):
		ch.Block("by_election.seats", "members", "委员缺 %d 名（%s第二十四条）",
			ch.Committee.Open(rules.Member), elections.LawCommittee)
	case int64(len(ch.Stay))+wanted < least:
		ch.Block("by_election.seats", "members", "补选后成员仅 %d 名，不得少于 %d 名（%s第八条）",
			int64(len(ch.Stay))+wanted, least, elections.LawCommittee)
	}
}
