package elections

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/papers"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file adds the Party committees to the statistics on a community's two committees (两委).

const partyKind = "party"

// fewestAges is how many ages a committee's sum must have. They are private, and one who knows his own could tell the
// other of two.
const fewestAges = 3

// PartyCommitteeView is the committee of a community's Party organisation.
type PartyCommitteeView struct {
	Number        string `json:"number" doc:"the number of the Party committee's election"`
	Community     string `json:"community" doc:"the community's unit code"`
	CommunityName string `json:"community_name"`
	Day           string `json:"day" doc:"the day of the members' meeting"`
	Secretary     string `json:"secretary"`
	People        int    `json:"people"`
	Women         int    `json:"women" doc:"the number of women among the members whose identity number was entered"`
	Ages
}

// Ages adds up the ages of some people when they were elected, in completed years.
type Ages struct {
	AgeSum   int `json:"age_sum" doc:"the sum of the ages, at their election, of the people whose month of birth is known"`
	AgeKnown int `json:"age_known" doc:"people whose month of birth is known"`
}

// addAge counts a person who was born in a month, such as 1978-05, unless that is unknown.
func (a *Ages) addAge(born string, day calendar.Date) {
	month, err := time.Parse(elections.MonthLayout, born)
	if err != nil {
		return
	}
	a.AgeKnown++
	a.AgeSum += (12*(day.Year-month.Year()) + int(day.Month) - int(month.Month())) / 12
}

// averageCell returns the mean age to one decimal place, or a blank cell if no age is known.
func (a Ages) averageCell() any {
	if a.AgeKnown == 0 {
		return ""
	}
	tenths := (20*a.AgeSum + a.AgeKnown) / (2 * a.AgeKnown)
	return float64(tenths) / 10
}

func (s *Service) listPartyCases(ctx context.Context, unit string) ([]record.Case, error) {
	return s.listAllCases(ctx, record.CaseFilter{Unit: unit, Kinds: []procedure.Kind{partyKind}})
}

// loadPartyResults returns the approved Party results by community: those of communities, and those of the visible
// Party elections in or below unit. A result is a public notice, so it counts even if the user cannot open its case.
func (s *Service) loadPartyResults(
	ctx context.Context, unit string, communities []string,
) (map[string]*elections.PartyRecord, error) {
	cases, err := s.listPartyCases(ctx, unit)
	if err != nil {
		return nil, err
	}
	casesOf, err := s.groupByCommunity(ctx, cases)
	if err != nil {
		return nil, err
	}

	communities = slices.AppendSeq(slices.Clone(communities), maps.Keys(casesOf))
	slices.Sort(communities)
	results := map[string]*elections.PartyRecord{}
	for _, community := range slices.Compact(communities) {
		result, err := elections.FindPartyResult(ctx, s.Hooks, community)
		if err != nil {
			return nil, err
		}
		if result != nil {
			results[community] = result
		}
	}
	return results, nil
}

// omitDeceased returns a Party committee without those whose death has since ended their office on the residents'
// committee. A member who may be a namesake stays.
func (s *Service) omitDeceased(
	ctx context.Context, party elections.PartyRecord, c *sitting,
) (*elections.PartyRecord, error) {
	for _, death := range c.deaths {
		if death.at.Before(party.Elected.At) {
			continue
		}
		roll, err := s.findMembersOnRolls(ctx, []rules.Seated{{Name: death.name}}, c.of.Number, c.rolls)
		if err != nil {
			return nil, err
		}
		deceased := papers.DescribeMember(death.name, c.profiles[death.name], false, roll, &party)
		if !deceased.Match.IsFound() {
			continue
		}

		isOther := func(name string) bool { return !identity.SameName(name, deceased.PartyName) }
		party.Members = slicex.Filter(party.Members, isOther)
		party.Deputies = slicex.Filter(party.Deputies, isOther)
		if !isOther(party.Secretary) {
			party.Secretary = ""
		}
	}
	return &party, nil
}

// listPartyCommittees returns the committees of results, in the order of their communities' codes.
func (s *Service) listPartyCommittees(
	ctx context.Context, results map[string]*elections.PartyRecord, units record.Tree,
) ([]PartyCommitteeView, error) {
	all := []PartyCommitteeView{}
	for _, community := range slices.Sorted(maps.Keys(results)) {
		r, err := s.completeMembers(ctx, *results[community])
		if err != nil {
			return nil, err
		}

		v := newPartyCommitteeView(r)
		v.CommunityName = units[community].Name
		all = append(all, v)
	}
	return all, nil
}

// completeMembers returns r with the sex, the birth and the identity number of each member, as far as the residents'
// election knows them.
func (s *Service) completeMembers(ctx context.Context, r elections.PartyRecord) (elections.PartyRecord, error) {
	known, err := elections.FindResidents(ctx, s.Hooks, r.Community, r.Members)
	r.Profiles = slicex.Map(r.Committee(), func(member elections.PartyCandidate) elections.PartyCandidate {
		p := known.DescribePartyCandidate(member)
		member.Sex, member.Born = p.SexLabel(), p.Born
		member.Card = p.Card
		return member
	})
	return r, err
}

func newPartyCommitteeView(r elections.PartyRecord) PartyCommitteeView {
	v := PartyCommitteeView{Number: r.Case, Community: r.Community, Secretary: r.Secretary, People: len(r.Members)}
	if len(r.Meetings) == 0 {
		return v
	}

	held := r.Meetings[0].Held
	v.Day = held.String()
	for _, member := range r.Committee() {
		v.addAge(member.Born, held)
		if member.Sex == "女" {
			v.Women++
		}
	}

	if v.AgeKnown < fewestAges {
		v.Ages = Ages{}
	}
	return v
}

// womenCell returns how many women a Party committee has, or a blank cell if no member's sex is known.
func womenCell(r elections.PartyRecord) any {
	unknown := slicex.Count(r.Committee(), func(member elections.PartyCandidate) bool { return member.Sex == "" })
	return blankIfUnknown(newPartyCommitteeView(r).Women, unknown, len(r.Members))
}

// countWithoutCard returns how many members of a Party committee have no identity number on record.
func countWithoutCard(r elections.PartyRecord) int {
	return slicex.Count(r.Committee(), func(member elections.PartyCandidate) bool { return member.Card == "" })
}

// describeMatches says who counts as a member of the Party committee by name alone, and who may be a namesake.
func describeMatches(members []elections.Resident) (notes []string) {
	add := func(match elections.Match, format string) {
		names := slicex.FilterMap(
			members,
			func(m elections.Resident) (string, bool) { return m.Name, m.Match == match },
		)
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf(format, strings.Join(names, "、")))
		}
	}

	add(elections.MatchByName, "%s按姓名计入交叉任职，未比对身份证号。")
	add(elections.MatchInDoubt, "%s与党组织委员同名，无法确认是否同一人，暂未计入。请更正党组织换届的身份证号，或提名的政治面貌。")
	return notes
}

// buildPartySheet lists the visible Party elections in or below a unit. An approved one has its result.
func (s *Service) buildPartySheet(ctx context.Context, unit string) (spreadsheet.Worksheet, error) {
	sheet := spreadsheet.Worksheet{
		Name:  "党组织",
		Texts: []float64{36, 16, 12, 12, 10, 16, 36},
		Heads: []any{
			"选举", "编号", "状态", "日期", "书记", "副书记", "委员", "应到", "到会", "应选", "当选（人）", "妇女",
			"平均年龄", "身份证号未登记",
		},
	}
	cases, err := s.listPartyCases(ctx, unit)
	if err != nil {
		return sheet, err
	}

	kind, _ := s.Cases.Procedure(partyKind)
	for _, c := range cases {
		r, err := s.readPartyRecord(ctx, c)
		if err != nil {
			return sheet, err
		}

		row := []any{c.Title, c.Number, kind.StateName(c.State)}
		if r.Result.Known() && len(r.Meetings) > 0 {
			if r, err = s.completeMembers(ctx, r); err != nil {
				return sheet, err
			}
			v, met := newPartyCommitteeView(r), r.Meetings[0]
			row = append(row, v.Day, r.Secretary, strings.Join(r.Deputies, "、"), strings.Join(r.Members, "、"))
			row = append(row, met.Due, met.Present, r.Seats, v.People)
			row = append(row, womenCell(r), v.averageCell(), countWithoutCard(r))
		}
		sheet.Rows = append(sheet.Rows, row)
	}
	return sheet, nil
}

func (s *Service) readPartyRecord(ctx context.Context, c record.Case) (elections.PartyRecord, error) {
	form, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return elections.PartyRecord{}, err
	}
	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return elections.PartyRecord{}, err
	}
	return s.Hooks[c.Kind].PartyRecord(form, events)
}
