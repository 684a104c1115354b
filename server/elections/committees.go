package elections

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/elections/papers"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// Committees holds the statistics (统计) of the most recently elected committees.
type Committees struct {
	Total CommitteeFigures `json:"total"`
	Items []CommitteeView  `json:"items"`
	// Parties also has the communities that have not elected their residents' committee yet.
	Parties []PartyCommitteeView `json:"parties" doc:"the Party committee of each community, once its election is approved"`
	partial.View
}

// CommitteeView is the committee of one community.
type CommitteeView struct {
	Number        string   `json:"number" doc:"the number of the committee's election"`
	Title         string   `json:"title"`
	Day           string   `json:"day" doc:"the day of the committee's election"`
	Community     string   `json:"community" doc:"the community's unit code"`
	CommunityName string   `json:"community_name"`
	Chair         string   `json:"chair,omitempty"`
	Notes         []string `json:"notes,omitempty" doc:"notes on the members who were matched with the Party committee by name alone, or may be namesakes, and on a result that an unreadable ruling may have changed"`
	CommitteeFigures
}

// CommitteeFigures counts committee members. Unknown values are counted separately, not as zero.
type CommitteeFigures struct {
	Committees    int `json:"committees"`
	People        int `json:"people"`
	Women         int `json:"women"`
	Party         int `json:"party" doc:"Party members"`
	PartyOpen     int `json:"party_open" doc:"people of whom nobody has said whether they are Party members"`
	Both          int `json:"both" doc:"chairs who are also secretary of the Party organisation (一肩挑)"`
	BothOpen      int `json:"both_open,omitempty" doc:"chairs of whom nobody has said whether they are also secretary of the Party organisation"`
	Elsewhere     int `json:"elsewhere" doc:"people registered elsewhere (外地户籍)"`
	HukouOpen     int `json:"hukou_open" doc:"people of whom nobody has said where they are registered"`
	Cross         int `json:"cross" doc:"people who are also on the Party committee (交叉任职)"`
	CrossOpen     int `json:"cross_open" doc:"people of whom it is unknown whether they are on the Party committee: there is no Party result, or they may be namesakes"`
	College       int `json:"college" doc:"people with 大专 or a higher education"`
	EducationOpen int `json:"education_open" doc:"people whose education nobody has entered"`
	Ages
}

func (f *CommitteeFigures) add(o CommitteeFigures) {
	f.Committees += o.Committees
	f.People += o.People
	f.Women += o.Women
	f.Party += o.Party
	f.PartyOpen += o.PartyOpen
	f.Both += o.Both
	f.BothOpen += o.BothOpen
	f.Elsewhere += o.Elsewhere
	f.HukouOpen += o.HukouOpen
	f.Cross += o.Cross
	f.CrossOpen += o.CrossOpen
	f.College += o.College
	f.EducationOpen += o.EducationOpen
	f.AgeSum += o.AgeSum
	f.AgeKnown += o.AgeKnown
}

type unitInput struct {
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which includes everything below it"`
}

// listCommittees returns statistics on the members of the current residents' committees in or below a unit.
func (s *Service) listCommittees(ctx context.Context, in *unitInput) (*rest.Reply[Committees], error) {
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Unit: in.Unit})
	if err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.currentCommittees(ctx, cases, in.Unit))
}

// departure records that a member left the committee of a unit.
type departure struct {
	unit, name string
	at         time.Time
	hasDied    bool
}

// sitting is the residents' committee that a community has today.
type sitting struct {
	of       record.Case
	unit     string
	day      string
	votedOn  calendar.Date // the day of the last ballot
	elected  count.Result
	seats    int  // how many members it should have
	isOnFile bool // the street has filed the result of its last election
	profiles map[string]elections.Profile
	rolls    map[string]string // for each name, the case that its profile comes from
	sources  []record.Case     // the cases that profiles come from
	doubts   []string          // the texts of the unreadable rulings about those cases
	whole    bool              // profiles covers every member
	deaths   []departure       // of this and of earlier committees

	roll    elections.RollIndex
	members []seatedMember
}

// seatedMember is a member of a residents' committee with all that is known, whoever the reader is. The statistics
// count these rows, and the roster lists them.
type seatedMember struct {
	papers.Member
	office   rules.Office
	source   record.Case // the election that has nominated the member
	isOnFile bool        // the street has filed the member's election
	figures  CommitteeFigures
}

// loadBothCommittees returns the residents' committees in or below a unit with their members, and the Party committees
// by community. cases must be all election cases in or below that unit.
func (s *Service) loadBothCommittees(
	ctx context.Context, cases []record.Case, unit string,
) ([]*sitting, map[string]*elections.PartyRecord, error) {
	now, err := s.listSitting(ctx, cases, unit)
	if err != nil {
		return nil, nil, err
	}
	parties, err := s.loadPartyResults(ctx, unit, slicex.Map(now, func(c *sitting) string { return c.unit }))
	if err != nil {
		return nil, nil, err
	}

	for _, c := range now {
		if party := parties[c.unit]; party != nil {
			if parties[c.unit], err = s.omitDeceased(ctx, *party, c); err != nil {
				return nil, nil, err
			}
		}
		if c.roll, err = s.findMembersOnRolls(ctx, c.elected.Result.Seated, c.of.Number, c.rolls); err != nil {
			return nil, nil, err
		}
		for _, seat := range c.elected.Result.Seated {
			c.members = append(c.members, c.describeMember(seat, parties[c.unit]))
		}
	}
	return now, parties, nil
}

// describeMember returns the row of a seat. party is nil if the community has no approved Party result.
func (c *sitting) describeMember(seat rules.Seated, party *elections.PartyRecord) seatedMember {
	m := seatedMember{office: seat.Office, source: c.of, isOnFile: c.isOnFile || seat.Sitting}
	if at := slices.IndexFunc(c.sources, func(k record.Case) bool { return k.Number == c.rolls[seat.Name] }); at >= 0 {
		m.source = c.sources[at]
	}
	isWoman := slices.Contains(c.elected.Women, seat.Name)
	m.Member = papers.DescribeMember(seat.Name, c.profiles[seat.Name], isWoman, c.roll, party)

	m.figures.addMember(m.Resident, party != nil, c.votedOn)
	if seat.Office == rules.Chair {
		m.figures.addChair(m.Resident, party != nil, m.Entered.Party != "")
	}
	return m
}

// currentCommittees returns member statistics for the committees that loadBothCommittees returns.
func (s *Service) currentCommittees(ctx context.Context, cases []record.Case, unit string) (Committees, error) {
	all := Committees{Items: []CommitteeView{}}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return all, err
	}
	now, parties, err := s.loadBothCommittees(ctx, cases, unit)
	if err != nil {
		return all, err
	}
	if all.Parties, err = s.listPartyCommittees(ctx, parties, units); err != nil {
		return all, err
	}

	for _, c := range now {
		v := CommitteeView{
			Number:           c.of.Number,
			Title:            c.of.Title,
			Day:              c.day,
			Community:        c.unit,
			CommunityName:    units[c.unit].Name,
			CommitteeFigures: CommitteeFigures{Committees: 1},
		}

		var ownAges Ages // without what the Party election tells
		for _, m := range c.members {
			ownAges.addAge(elections.DescribeResident(m.Name, m.Entered, c.roll, nil).Born, c.votedOn)
			v.add(m.figures)
			if m.office == rules.Chair {
				v.Chair = m.Name
			}
		}

		if v.AgeKnown > 0 && v.AgeKnown < fewestAges {
			if v.Ages, err = s.keepOpenAges(ctx, ownAges, c.sources); err != nil {
				return all, err
			}
		}
		v.Notes = describeMatches(slicex.Map(c.members, func(m seatedMember) elections.Resident { return m.Resident }))
		v.Notes = append(v.Notes, c.doubts...)
		all.Items = append(all.Items, v)
		all.Total.add(v.CommitteeFigures)
	}

	all.View = s.describeView(ctx, unit) // last, since it counts the cases that could not be read
	return all, nil
}

// listSitting returns the last elected committee of each community in or below a unit. It omits void elections, and
// members who were since recalled, unseated or have left.
func (s *Service) listSitting(ctx context.Context, cases []record.Case, unit string) ([]*sitting, error) {
	gone, err := s.listDepartures(ctx, unit)
	if err != nil {
		return nil, err
	}

	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return nil, err
	}
	newest := slices.DeleteFunc(slices.Clone(cases), func(c record.Case) bool { return rulings.About(c.Number).Void() })
	slices.SortStableFunc(newest, func(a, b record.Case) int { return b.StartedAt.Compare(a.StartedAt) })

	var now []*sitting
	of := map[string]*sitting{}
	planned, err := s.loadSchedules(ctx, newest)
	if err != nil {
		return nil, err
	}

	for i, c := range newest {
		p := planned[i]
		confirmed := p.announced.ballots
		if len(confirmed) == 0 {
			continue
		}

		r := new(*confirmed[len(confirmed)-1].Result)
		r.Result = rulings.About(c.Number).Reseat(r.Result)
		if r.Result.Revote != nil {
			r.Result.Seated = listSeatedDuringTie(confirmed[len(confirmed)-1].Election.Seated, r.Result.Offices)
		}

		for _, o := range r.Result.Offices {
			if o.Office == rules.Recalled {
				for _, name := range o.Elected {
					gone = append(gone, departure{unit: p.unit, name: name, at: r.At})
				}
			}
		}

		for _, ruling := range rulings.About(c.Number) {
			for _, name := range ruling.Unseated {
				gone = append(gone, departure{unit: p.unit, name: name, at: ruling.At})
			}
		}

		if len(r.Result.Seated) == 0 {
			continue
		}
		if of[p.unit] == nil {
			of[p.unit] = &sitting{
				of:       c,
				unit:     p.unit,
				day:      p.row.Day,
				votedOn:  confirmed[len(confirmed)-1].Day,
				elected:  *r,
				isOnFile: p.announced.isOnFile,
				rolls:    map[string]string{},
				profiles: map[string]elections.Profile{},
			}
			now = append(now, of[p.unit])
		}

		if sits := of[p.unit]; !sits.whole { // a member who stayed at a by-election has a profile in an earlier case
			for name, profile := range p.profiles {
				if _, known := sits.profiles[name]; !known {
					sits.profiles[name], sits.rolls[name] = profile, c.Number
				}
			}
			sits.sources = append(sits.sources, c)
			sits.seats = max(sits.seats, p.announced.countSeats()) // a by-election may leave seats out
			if about := rulings.About(c.Number); about.IsInDoubt() {
				sits.doubts = append(sits.doubts, about.Doubt().Text)
			}
			sits.whole = !slices.ContainsFunc(r.Result.Seated, func(m rules.Seated) bool { return m.Sitting })
		}
	}

	for _, g := range gone {
		c := of[g.unit]
		if c == nil {
			continue
		}
		if g.hasDied {
			c.deaths = append(c.deaths, g)
		}
		if g.at.After(c.elected.At) {
			c.elected.Result.Seated = slices.DeleteFunc(slices.Clone(c.elected.Result.Seated),
				func(m rules.Seated) bool { return identity.SameName(m.Name, g.name) })
		}
	}

	return now, nil
}

// findMembersOnRolls returns the lines that bear the members' names. Each member is looked up in the roll of the case
// that nominated him, or else in that of the last election, because a by-election may have no roll.
func (s *Service) findMembersOnRolls(
	ctx context.Context, members []rules.Seated, last string, nominatedIn map[string]string,
) (elections.RollIndex, error) {
	names := map[string][]string{}
	for _, m := range members {
		number := cmp.Or(nominatedIn[m.Name], last)
		names[number] = append(names[number], m.Name)
	}

	index := elections.RollIndex{}
	for _, number := range slices.Sorted(maps.Keys(names)) {
		lines, err := s.Electorates.Bearers(ctx, number, names[number])
		if err != nil {
			return nil, err
		}
		maps.Copy(index, elections.IndexRoll(lines))
	}
	return index, nil
}

// keepOpenAges returns the ages that some elections tell, or none if one of these withholds months of birth.
func (s *Service) keepOpenAges(ctx context.Context, ages Ages, sources []record.Case) (Ages, error) {
	for _, kase := range sources {
		kind, err := s.loadVersion(ctx, kase)
		if err != nil || elections.WithholdsBirths(kind) {
			return Ages{}, err
		}
	}
	return ages, nil
}

// listSeatedDuringTie returns the winners whom a tie does not affect, and those who had a seat before the ballot.
func listSeatedDuringTie(before []rules.Seated, offices []rules.OfficeResult) []rules.Seated {
	seated := slices.Clone(before)
	for _, o := range offices {
		for _, name := range o.Elected {
			seated = slices.DeleteFunc(seated, func(s rules.Seated) bool { return s.Name == name })
			seated = append(seated, rules.Seated{Name: name, Office: o.Office})
		}
	}
	return seated
}

// listDepartures returns the members in or below a unit whose office ended by resignation or by law.
func (s *Service) listDepartures(ctx context.Context, unit string) ([]departure, error) {
	f := record.CaseFilter{State: procedure.Completed, Unit: unit}
	for kind, hooks := range s.Hooks {
		if hooks.Leaves != nil {
			f.Kinds = append(f.Kinds, kind)
		}
	}

	cases, err := s.listAllCases(ctx, f)
	if err != nil {
		return nil, err
	}

	all := make([]departure, 0, len(cases))
	for _, c := range cases {
		p, known := s.elections.GetCase(c) // a closed case's entry never expires
		if !known {
			current, err := s.Reader.CaseForm(ctx, c.Number)
			if err != nil {
				return nil, err
			}
			if p.left, err = s.Hooks[c.Kind].Leaves(current); err != nil {
				return nil, err
			}
			s.elections.PutCase(c, p)
		}
		if c.ClosedAt != nil {
			all = append(all, departure{
				unit:    p.left.Community,
				name:    p.left.Name,
				at:      *c.ClosedAt,
				hasDied: p.left.HasDied,
			})
		}
	}

	return all, nil
}

// addMember counts one member in each figure that applies. hasParty says whether the community has an approved Party
// result, and day is that of the count.
func (f *CommitteeFigures) addMember(member elections.Resident, hasParty bool, day calendar.Date) {
	f.People++
	if member.Sex == "female" {
		f.Women++
	}
	f.addAge(member.Born, day)

	switch {
	case member.IsPartyMember():
		f.Party++
	case member.Party == "":
		f.PartyOpen++
	}

	switch member.Hukou {
	case "elsewhere":
		f.Elsewhere++
	case "":
		f.HukouOpen++
	}

	switch isCollege, isKnown := electorate.IsCollege(member.Education); {
	case isCollege:
		f.College++
	case !isKnown:
		f.EducationOpen++
	}

	switch {
	case member.Match.IsFound():
		f.Cross++
	case member.Match == elections.MatchInDoubt, !hasParty && member.Party != "none":
		f.CrossOpen++
	}
}

// addChair counts whether the chair is also the Party secretary. Without a Party result only the nomination can say so
// (isStated), since the roll shows membership but no office.
func (f *CommitteeFigures) addChair(chair elections.Resident, hasParty, isStated bool) {
	mayBeNamesake := chair.Match == elections.MatchInDoubt && chair.IsSecretary
	switch {
	case chair.Party == "secretary":
		f.Both++
	case mayBeNamesake, !hasParty && !isStated && chair.Party != "none":
		f.BothOpen++
	}
}
