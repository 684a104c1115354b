package byelection

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// Form is the application of a by-election: an election's form for the vacant seats, and the sitting members.
type Form struct {
	election.Form
	Since calendar.Date     `json:"since,omitzero"` // the day on which the seat became vacant
	Size  int64             `json:"size,omitempty"` // seats of the whole committee
	Stay  []election.Member `json:"sitting,omitempty"`
}

// Parse decodes a form strictly, marks it as a by-election, normalises its people and appends the added stations to Stations.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	f.Partial, f.Sitting = true, f.Stay
	f.Normalize()
	f.Stations = f.AllStations(f.Stations)
	return f, err
}

// Facts holds what the workflow decides on.
type Facts = election.Facts

// Facts returns the form's numbers and planned days for the workflow; without a polling day, only the title, community and street.
func (f Form) Facts(r procedure.Rules, cal *calendar.Calendar, community, street string) (Facts, error) {
	if f.Day.IsZero() {
		return Facts{Title: community + "居民委员会补选", Community: f.Community, Name: community, Street: street, Partial: true,
			Version: f.Version}, nil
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
	k := checker{Form: f, Context: c}
	switch stage {
	case "":
		if f.Since.IsZero() || f.Since.After(c.Today) {
			k.Block("by_election.since", "since", "请填写从哪一天起出缺，不能晚于今天")
		}
		if c.Committee.Known() && int64(len(c.Committee.Members)) >= c.Committee.Size() {
			k.Block("by_election.full", "community", "居民委员会共 %d 名，现有 %d 名，没有缺额（%s第二十四条）", c.Committee.Size(), len(c.Committee.Members), electing.LawCommittee)
		}
	case Scheme.Name:
		k.checkScheme()
	default:
		return election.Check(f.Form, stage, c.Figures, c.Today)
	}
	return k.Findings
}

// checkScheme checks a by-election's mode, number of voters, sitting members, seats and polling day.
func (k *checker) checkScheme() {
	if k.Mode.Label() == "" {
		k.Block("form.required", "mode", "请选择由谁补选（%s第二十四条）", electing.LawCommittee)
	}
	if !k.Enrolled && (k.Voters < 1 || k.Voters > 1_000_000) {
		k.Block("election.voters", "voters", "请填写名单上的人数")
	} else if roll := k.Rolls[k.Mode]; !k.Enrolled && roll.Voters > 0 && k.Voters != roll.Voters {
		k.Doubt("election.voters", "voters", "补选沿用 %s 的选民名单，上面有 %d 人，现在填的是 %d 人。补选是否有效按填写的人数计算，请核对", roll.Case, roll.Voters, k.Voters)
	}
	k.checkSittingMembers()
	k.checkSeats()
	if k.Day.IsZero() {
		k.Block("form.required", "day", "请选择投票日")
		return
	}
	left := int64(len(k.Stay))
	latest := k.Since.AddMonths(int(k.Figures["vacancy"]))
	if committee.IsTooSmall(left, k.Figures) && k.Day.After(latest) {
		first := "plan_nomination_from"
		if k.Enrolled {
			first = "plan_registration_from"
		}
		report := k.Block
		if k.Today.AddDays(int(k.Figures[first])).After(latest) {
			report = k.Warn
		}
		report("by_election.late", "day", "居民委员会现有 %d 人，不足 %d 人：应在%s以前补选（%s）", left, k.Figures["committee_least"], latest.Long(), k.Sources.Cite("vacancy"))
	}
}

// checkSittingMembers compares the form's sitting members with the recorded committee.
func (k *checker) checkSittingMembers() {
	names := make([]string, len(k.Stay))
	for i, m := range k.Stay {
		names[i] = m.Name
		if strings.TrimSpace(m.Name) == "" || electing.HasName(names[:i], m.Name) {
			k.Block("election.name", "sitting", "现任成员第 %d 位没有写姓名，或者写了两次", i+1)
		}
		if (m.Sex != "female" && m.Sex != "male") || !slices.Contains([]rules.Office{rules.Chair, rules.ViceChair, rules.Member}, m.Office) {
			k.Block("form.required", "sitting", "请选择%s的职务和性别", m.Name)
		}
		committee.CheckMember(&k.Findings, k.Committee, "sitting", m.Name)
		switch known, sits := k.Committee.Find(m.Name); {
		case !sits:
		case known.Office != m.Office:
			k.Block("committee.office", "sitting", "%s的职务是%s", m.Name, known.Office.Label())
		case known.Sex == m.Sex:
		case electing.HasName(k.Committee.Vetted, m.Name):
			k.Block("committee.sex", "sitting", "%s的性别与资格审查时登记的不同：它决定补选是否留妇女名额（%s第八条），请照当时的登记填写", m.Name, electing.LawCommittee)
		default:
			k.Warn("committee.sex", "sitting", "%s的性别与当选时登记的不同，请核对：它决定补选是否留妇女名额（%s第八条）", m.Name, electing.LawCommittee)
		}
	}
	for _, m := range k.Committee.Members {
		if !electing.HasName(names, m.Name) {
			k.Block("by_election.sitting", "sitting", "%s是现任成员，没有写在名单里", m.Name)
		}
	}
}

// checkSeats checks the committee's size, and that the seats to be filled are vacant and bring it to the legal minimum. Vacancies
// are counted by office if the committee is on record, and otherwise from the form.
func (k *checker) checkSeats() {
	least, most := k.Figures["committee_least"], k.Figures["committee_most"]
	if k.Size < least || k.Size > most || (k.Committee.Known() && k.Size != k.Committee.Size()) {
		text := fmt.Sprintf("应为 %d 至 %d 名", least, most)
		if k.Committee.Known() {
			text = fmt.Sprintf("本届定的是 %d 名", k.Committee.Size())
		}
		k.Block("by_election.size", "size", "居民委员会共几名成员：%s（%s第八条）", text, electing.LawCommittee)
		return
	}
	wanted, open := k.Chairs+k.Vices+k.Members, k.Size-int64(len(k.Stay))
	switch {
	case k.Chairs < 0 || k.Vices < 0 || k.Members < 0 || wanted < 1:
		k.Block("by_election.seats", "members", "请填写补选的名额")
	case wanted > open:
		k.Block("by_election.seats", "members", "居民委员会共 %d 名，现有 %d 名，缺 %d 名：不能补选 %d 名（%s第二十四条）", k.Size, len(k.Stay), open, wanted, electing.LawCommittee)
	case k.Chairs > 1 || (k.Chairs == 1 && slices.ContainsFunc(k.Stay, func(m election.Member) bool { return m.Office == rules.Chair })):
		k.Block("by_election.seats", "chairs", "主任只有 1 名，现在没有缺额（%s第八条）", electing.LawCommittee)
	case k.Committee.Known() && k.Vices > k.Committee.Open(rules.ViceChair):
		k.Block("by_election.seats", "vices", "副主任缺 %d 名（%s第二十四条）", k.Committee.Open(rules.ViceChair), electing.LawCommittee)
	case k.Committee.Known() && k.Form.Members > k.Committee.Open(rules.Member):
		k.Block("by_election.seats", "members", "委员缺 %d 名（%s第二十四条）", k.Committee.Open(rules.Member), electing.LawCommittee)
	case int64(len(k.Stay))+wanted < least:
		k.Block("by_election.seats", "members", "补选后只有 %d 名：至少要有 %d 名（%s第八条）", int64(len(k.Stay))+wanted, least, electing.LawCommittee)
	}
}
