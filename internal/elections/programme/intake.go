package programme

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
)

// This file validates the form of a programme, with which a street (a subdistrict office) starts the elections of
// several communities at once. It also derives the form of each election.

// Form is what a street files.
type Form struct {
	// Version is handed to the elections, whose steps it selects.
	Version procedure.StepsVersion `json:"version,omitempty"`

	Communities []string         `json:"communities"`
	Term        int64            `json:"term"`
	Day         calendar.Date    `json:"day"`
	Chooser     election.Chooser `json:"chooser"`
	Clerks      []string         `json:"clerks,omitempty"` // see procedure.ClerksField

	Parts      Parts         `json:"parts,omitempty"`
	PartyTerm  int64         `json:"party_term,omitempty"`
	PartyDay   calendar.Date `json:"party_day,omitzero"` // the day of the members' meeting
	PartySeats int64         `json:"party_seats,omitempty"`
}

// Parts says which bodies a programme has elected anew.
type Parts string

// Both renews the Party organisation and then the residents' committee. Any other value renews the committee only.
const Both Parts = "both"

// Facts holds what the workflow decides on.
type Facts struct {
	Title string `json:"title"`
	Form
}

// maxCommunities is the most communities of one programme, the same limit as in any application.
const maxCommunities = 200

// ElectionForm returns the application of one community's election.
func (f Form) ElectionForm(community string) election.Form {
	return election.Form{Version: f.Version, Community: community, Term: f.Term, Day: f.Day, Chooser: f.Chooser}
}

// PartyForm returns the application for one community's Party election, or nil if the programme renews
// only the committees.
func (f Form) PartyForm(community string) *party.Form {
	if f.Parts != Both {
		return nil
	}
	return &party.Form{
		Version:   partyVersion(f.Version),
		Community: community,
		Term:      f.PartyTerm,
		Day:       f.PartyDay,
		Seats:     f.PartySeats,
	}
}

type intake struct {
	procedure.Units
	committee, party hook.Intake // judge the elections of a community
}

// Intake returns the functions that validate and file programmes.
func Intake(r elections.Reads) hook.Intake {
	i := intake{Units: r, committee: election.Intake(r), party: party.Intake(r)}
	return hook.Intake{
		Check: hook.CheckParsed(procedure.Decode[Form], i.Check),
		File:  hook.FileParsed(procedure.Decode[Form], i.File),
		Corrections: procedure.CorrectionRules{
			Finals: []procedure.Final{{
				Trigger: procedure.Trigger{
					Fields: []string{
						"parts", "communities", "term", "day", "chooser", "party_term", "party_day", "party_seats",
					},
				},
				Why:     "各社区的选举已分别生成办件",
				Basis:   election.PlatformBasis("部署后，以各社区的办件为准"),
				Instead: "请在各社区的办件中点击「更正」；遗漏的选举另行发起，误部署的选举在相应办件中撤销",
			}},
		},
		Matter: describeMatter,
		Brief:  summaries{r}.brief,
	}
}

// Check validates the choice of communities, each one's elections as if filed separately, and that the Party elects
// first. It merges identical findings, names the community in those about one community, and returns the first
// community's timetable and proposals.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	if n := len(form.Communities); n < 1 || n > maxCommunities {
		return hook.Check{
			Findings: []procedure.Finding{{
				Level:   procedure.Block,
				Code:    "form.required",
				Field:   "communities",
				Message: fmt.Sprintf("请选择 1 至 %d 个社区", maxCommunities),
			}},
		}, nil
	}

	if len(slices.Compact(slices.Sorted(slices.Values(form.Communities)))) < len(form.Communities) {
		return hook.Check{
			Findings: []procedure.Finding{{
				Level:   procedure.Block,
				Code:    "election.community",
				Field:   "communities",
				Message: "所选社区重复，请删除重复项",
			}},
		}, nil
	}

	names, err := i.UnitNames(ctx, form.Communities...)
	if err != nil {
		return hook.Check{}, err
	}
	if foreign, err := i.checkOwnCommunities(ctx, form, names, who); err != nil || foreign != nil {
		return hook.Check{Findings: foreign}, err
	}

	var all hook.Check
	for n, community := range form.Communities {
		check, err := checkAsFiled(ctx, i.committee, form.ElectionForm(community), who, now)
		if err != nil {
			return all, err
		}

		if n == 0 {
			all.Plan = check.Plan
			all.Proposed = map[string]any{}
			maps.Copy(all.Proposed, check.Proposed)
		}

		findings := mapFindings(check.Findings, names[n], nil)
		if first := form.PartyForm(community); first != nil {
			if check, err = checkAsFiled(ctx, i.party, first, who, now); err != nil {
				return all, err
			}
			findings = append(findings, mapFindings(check.Findings, names[n], partyFields)...)
			if n == 0 {
				proposePartyFields(&all, check.Proposed, calendar.DateOf(now))
			}
		}

		for _, f := range findings {
			if !slices.Contains(all.Findings, f) {
				all.Findings = append(all.Findings, f)
			}
		}
	}

	order, err := form.checkPartyFirst(who, all.Plan)
	all.Findings = append(all.Findings, order...)
	return all, err
}

// proposePartyFields adds to a programme's check what a Party election has proposed, and a day for the members' meeting
// that leaves a week for its approval before the residents' nominations begin.
func proposePartyFields(check *hook.Check, ofParty map[string]any, today calendar.Date) {
	const daysForApproval = 7
	for field, own := range partyFields {
		if value, has := ofParty[field]; has {
			check.Proposed[own] = value
		}
	}

	step := slicex.First(check.Plan, func(s schedule.PlanStep) bool { return s.Stage == "nomination_from" })
	nominations, err := calendar.ParseDate(step.DueDay)
	if err != nil { // there is no timetable until the election day is chosen
		return
	}
	if day := nominations.AddDays(-daysForApproval); day.After(today) {
		check.Proposed["party_day"] = day
	}
}

// checkOwnCommunities returns one blocking finding if a new filing has communities outside the filer's street.
// names are their names.
func (i intake) checkOwnCommunities(
	ctx context.Context, form Form, names []string, who procedure.Filer,
) ([]procedure.Finding, error) {
	own, err := i.CommunitiesOf(ctx, who.Actor.Unit)
	var others []string
	for n, community := range form.Communities {
		if !slices.Contains(own, community) {
			others = append(others, names[n])
		}
	}

	if err != nil || len(others) == 0 || who.Case != "" {
		return nil, err
	}
	const named = 3
	which := strings.Join(others[:min(named, len(others))], "、")
	if len(others) > named {
		which += fmt.Sprintf("等 %d 个社区", len(others))
	}

	return []procedure.Finding{{
		Level:   procedure.Block,
		Code:    "election.community",
		Field:   "communities",
		Message: which + "不在本街道管辖范围内或已停用，请移除；其他街道的社区由其所在街道部署",
	}}, nil
}

// checkAsFiled validates one community's application as if a user had filed it.
func checkAsFiled(
	ctx context.Context, i hook.Intake, form any, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	raw, err := json.Marshal(form)
	if err != nil {
		return hook.Check{}, err
	}
	return i.Check(ctx, raw, who, now)
}

// partyFields maps the fields of a Party election's form to the fields of this form that supply them.
var partyFields = map[string]string{"term": "party_term", "day": "party_day", "seats": "party_seats"}

// mapFindings returns a copy of one community's findings, with their Field renamed by the map fields. A finding on the
// field "community" moves to "communities", and its message is prefixed with the argument community, which is the
// community's name.
func mapFindings(findings []procedure.Finding, community string, fields map[string]string) []procedure.Finding {
	out := slices.Clone(findings)
	for i, f := range out {
		if f.Field == "community" {
			out[i].Field, out[i].Message = "communities", community+"："+f.Message
		} else if field, ours := fields[f.Field]; ours {
			out[i].Field = field
		}
	}
	return out
}

// checkPartyFirst warns if the Party members' meeting is not before the residents' nominations, unless the rule pack
// allows any order.
func (f Form) checkPartyFirst(r procedure.Rules, plan []schedule.PlanStep) ([]procedure.Finding, error) {
	pack, err := r.Load(election.PackID)
	if err != nil || f.Parts != Both || pack.Values()[election.OrderFigure] == election.AnyOrder {
		return nil, err
	}
	i := slices.IndexFunc(plan, func(s schedule.PlanStep) bool { return s.Stage == "nomination_from" })
	if i < 0 || f.PartyDay.IsZero() || f.PartyDay.String() < plan[i].DueDay {
		return nil, nil
	}
	return []procedure.Finding{{
		Level:   procedure.Warn,
		Code:    "election.party_first",
		Field:   "party_day",
		Message: fmt.Sprintf("党员大会宜早于%s（%s）：党组织一般先于居民委员会换届", plan[i].Title, plan[i].DueDay),
	}}, nil
}

// File returns the filing and the title of a programme.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	what := "居民委员会"
	if form.Parts == Both {
		what = "社区“两委”"
	}
	title := fmt.Sprintf("%s %d 年%s换届工作", names[0], form.Day.Year, what)
	form.Clerks = nil // the elections read them from the stored form
	filing, err := Procedure().File(who, Facts{Title: title, Form: form})
	return filing, title, err
}
