package elections

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/access/partial"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file serves the desk of a polling station, where staff look a voter up and record a handout (领票): that the
// voter, or a proxy, has collected a ballot paper.

// TableVoter is a voter as looked up at a polling station: whether a ballot paper was already issued, and who may
// collect it as proxy.
type TableVoter struct {
	No      string              `json:"no"`
	Name    string              `json:"name"`
	ID      string              `json:"id" doc:"the voter's identity number, masked"`
	Group   string              `json:"group"`
	Home    string              `json:"home,omitempty"`
	Station string              `json:"station,omitempty" doc:"the station at which the voter's group votes; empty: any"`
	Served  []string            `json:"served,omitempty" doc:"the stations at which he collects without a confirmation; empty: all"`
	Agent   string              `json:"agent,omitempty" doc:"the proxy who votes for this voter, by the list that was published"`
	For     []string            `json:"for,omitempty" doc:"the people for whom this voter is the proxy, by the list that was published"`
	Handout *electorate.Handout `json:"handout,omitempty"`
	Again   string              `json:"again,omitempty" doc:"the station whose repeated poll has discarded his ballot paper: only there can he collect another"`
	Refusal string              `json:"refusal,omitempty" doc:"why this registered resident gets no ballot paper; empty: he may vote"`
}

// maxAtTable is the most voters that a search at a polling table returns. The user types more to narrow the list.
const maxAtTable = 20

type tableVotersInput struct {
	BallotPath
	Text string `query:"text" maxLength:"50" doc:"a number on the roll, or part of a name or a home"`
}

type handoutPath struct {
	BallotPath
	No string `path:"no" maxLength:"10" doc:"the voter's number on the roll"`
}

type handoutInput struct {
	BallotPath
	No   string `path:"no" maxLength:"10" doc:"the voter's number on the roll"`
	Body HandoutInput
}

// HandoutInput names the station at which a voter collected a ballot paper.
type HandoutInput struct {
	Station string `json:"station" minLength:"1" maxLength:"30"`
	// Elsewhere lets a voter who has come to the wrong station vote there.
	Elsewhere bool `json:"elsewhere,omitempty" doc:"the voter's group votes at another station, which has confirmed that he has no ballot paper"`
}

var errNotAtTable = procedure.Errorf(procedure.Forbidden, "handout.forbidden",
	"仅选举委员会、本件经办人、监票人和街道可登记领票，请交由上述人员办理。")

// authorizeHandouts checks that the user may record handouts, and returns the roll, the acting user and the ballot.
func (s *Service) authorizeHandouts(
	ctx context.Context, in BallotPath,
) (f rollAccess, by procedure.Actor, b count.Ballot, err error) {
	if f, err = s.loadRollAccess(ctx, in.Number); err != nil {
		return f, by, b, err
	}

	by, enters, err := s.findCountActor(ctx, f.kase)
	if err != nil {
		return f, by, b, err
	}
	if !enters {
		return f, by, b, errNotAtTable
	}
	if err := s.checkRecusal(ctx, f.kase, elections.OnSheets); err != nil {
		return f, by, b, err
	}

	ballots, err := s.Counting.ElectionBallots(ctx, in.Number)
	if err != nil {
		return f, by, b, err
	}
	i := slices.IndexFunc(ballots, func(b count.Ballot) bool { return b.N == in.Ballot })
	if i < 0 {
		return f, by, b, procedure.Errorf(procedure.NotFound, count.CodeBallot, "未到投票日，无法登记领票。")
	}

	return f, by, ballots[i], nil
}

// searchTableVoters finds voters for an official at a polling station, with their handouts and proxies, and logs that
// the roll was read. A match by roll number comes first: voters bring their number.
func (s *Service) searchTableVoters(ctx context.Context, in *tableVotersInput) (*rest.Reply[[]TableVoter], error) {
	f, _, _, err := s.authorizeHandouts(ctx, in.BallotPath)
	if err != nil {
		return nil, err
	}
	if err := s.Readings.Read(ctx, f.kase); err != nil {
		return nil, err
	}

	found := []electorate.Elector{}
	for _, text := range searchTexts(in.Text) {
		more, err := s.findVotersAtTable(ctx, f, text)
		if err != nil {
			return nil, err
		}
		for _, v := range more {
			if !slices.ContainsFunc(found, func(o electorate.Elector) bool { return o.No == v.No }) {
				found = append(found, v)
			}
		}
	}

	found = found[:min(len(found), maxAtTable)]
	numbers, names := make([]string, len(found)), make([]string, len(found))
	for i, v := range found {
		numbers[i], names[i] = v.No, v.Name
	}

	namesakes, err := s.Electorates.Namesakes(ctx, in.Number, names)
	if err != nil {
		return nil, err
	}
	roll := elections.IndexRoll(namesakes)
	papers, err := s.Electorates.Handouts(ctx, in.Number, in.Ballot, numbers)
	if err != nil {
		return nil, err
	}

	discarded, err := s.Counting.Discarded(ctx, in.Number, in.Ballot, numbers)
	if err != nil {
		return nil, err
	}
	proxies, err := s.listStandingProxies(ctx, f)
	if err != nil {
		return nil, err
	}

	list := make([]TableVoter, len(found))
	for i, v := range found {
		list[i] = TableVoter{No: v.No, Name: v.Name, ID: v.ID, Group: v.Group, Home: v.Home, Again: discarded[v.No]}
		list[i].Refusal = describeRefusal(f.rules.Base, v.No, roll)
		list[i].Agent, list[i].For = findProxies(v, proxies, roll)
		own, assigned := elections.StationOf(f.rules.Places, v.Group)
		list[i].Station = cmp.Or(elections.MobileBoxOf(f.rules.Places, lineOf(v)), own.Name)
		if assigned || hasNamedVoters(f.rules.Places) {
			list[i].Served = elections.ListServing(f.rules.Places, lineOf(v))
			list[i].Station = cmp.Or(list[i].Station, strings.Join(list[i].Served, "或"))
		}
		if h, came := papers[v.No]; came {
			list[i].Handout = &h
		}
	}

	return rest.Answer(list), nil
}

func lineOf(v electorate.Elector) elections.RollLine {
	return elections.RollLine{No: v.No, Name: v.Name, Group: v.Group, Home: v.Home}
}

func hasNamedVoters(places []elections.Place) bool {
	return slices.ContainsFunc(places, func(p elections.Place) bool { return len(p.Voters) > 0 })
}

// findProxies returns who votes as proxy for v, and for whom v is the proxy. roll must index all voters
// who have v's name.
func findProxies(
	v electorate.Elector, proxies []elections.Proxy, roll elections.RollIndex,
) (agent string, principals []string) {
	means := func(name, no string) bool {
		return slices.ContainsFunc(roll.Find(name, no), func(l elections.RollLine) bool { return l.No == v.No })
	}
	for _, p := range proxies {
		switch {
		case means(p.Voter, p.VoterNo):
			agent = elections.WithRollNumber(p.Agent, p.AgentNo)
		case means(p.Agent, p.AgentNo):
			principals = append(principals, elections.WithRollNumber(p.Voter, p.VoterNo))
		}
	}
	return agent, principals
}

// searchTexts returns the texts to search for, the most exact first: "12" is tried as roll number 00012
// before as a substring.
func searchTexts(text string) []string {
	if n, err := strconv.Atoi(text); err == nil && n > 0 {
		return []string{electorate.FormatNumber(n), text}
	}
	return []string{text}
}

// recordHandout records that a voter has collected a ballot paper. The user must pass authorizeHandouts, and the
// station checkPollOpen.
func (s *Service) recordHandout(ctx context.Context, in *handoutInput) (*rest.Reply[electorate.Handout], error) {
	f, by, b, err := s.authorizeHandouts(ctx, in.BallotPath)
	if err != nil {
		return nil, err
	}
	if err := s.checkPollOpen(ctx, in.Number, b, in.Body.Station); err != nil {
		return nil, err
	}
	if err := s.checkMayVote(ctx, f, in.No); err != nil {
		return nil, err
	}
	if err := s.checkOwnStation(ctx, in, f.rules.Places); err != nil {
		return nil, err
	}

	h, err := s.Electorates.HandOut(ctx, in.Number, electorate.Handout{
		Ballot:  b.N,
		No:      in.No,
		Station: in.Body.Station,
		By:      by.User,
		Name:    by.Name,
		At:      s.Clock.Now(),
	})
	return rest.Answer(h), err
}

// checkOwnStation refuses a handout at another station than the voter's own, unless the request confirms it. The other
// station may keep its register on paper, so the stored handouts do not show whether the voter has been there.
func (s *Service) checkOwnStation(ctx context.Context, in *handoutInput, places []elections.Place) error {
	if _, assigned := elections.StationOf(places, ""); (!assigned && !hasNamedVoters(places)) || in.Body.Elsewhere {
		return nil
	}

	found, err := s.Electorates.RollVoters(ctx, in.Number, electorate.Filter{Text: in.No}, "", maxAtTable)
	for _, v := range found {
		if v.No != in.No || slices.Contains(elections.ListServing(places, lineOf(v)), in.Body.Station) {
			continue
		}
		const advice = "请告知其前往该处领票；确需在本站发放选票的，请先向原投票站核实其未领票。"
		if box := elections.MobileBoxOf(places, lineOf(v)); box != "" {
			return procedure.Conflictf("handout.station", "该选民登记在%s投票。"+advice, box)
		}
		if elections.IsServedAt(places, v.Group, in.Body.Station) {
			return procedure.Conflictf("handout.station", "该选民不在%s的名单上，应到投票站投票。"+advice,
				in.Body.Station)
		}
		own, _ := elections.StationOf(places, v.Group)
		return procedure.Conflictf("handout.station", "%s的选民应在%s投票。"+advice, v.Group, own.Name)
	}

	return err
}

// takeBackHandout cancels a handout that was recorded by mistake, while its station's poll is open. Without a
// handout it does nothing.
func (s *Service) takeBackHandout(ctx context.Context, in *handoutPath) (*rest.Done, error) {
	_, by, b, err := s.authorizeHandouts(ctx, in.BallotPath)
	if err != nil {
		return nil, err
	}

	papers, err := s.Electorates.Handouts(ctx, in.Number, b.N, []string{in.No})
	if err != nil {
		return nil, err
	}
	h, came := papers[in.No]
	if !came {
		return &rest.Done{}, nil
	}
	if err := s.checkPollOpen(ctx, in.Number, b, h.Station); err != nil {
		return nil, err
	}

	return &rest.Done{}, s.Electorates.TakeBackHandout(ctx, in.Number, electorate.Handout{
		Ballot: b.N,
		No:     in.No,
		Name:   by.Name,
		At:     s.Clock.Now(),
	})
}

// checkPollOpen loads the count sheets of ballot b and returns the result of b.CheckHandout. It does not check the
// day or the hours.
func (s *Service) checkPollOpen(ctx context.Context, number string, b count.Ballot, station string) error {
	sheets, err := s.Counting.CountSheets(ctx, number, b.N)
	if err != nil {
		return err
	}
	return b.CheckHandout(station, sheets)
}

// addAttendance adds the handout counts to b and its sheets, and notes on each agreed sheet if its ballot papers issued
// differ from them or exceed the station's own voters. Without a roll it adds nothing. Without any handout it notes no
// difference, and adds the zero counts only if b has no result yet.
func (s *Service) addAttendance(
	ctx context.Context, kase record.Case, b *ElectionBallot,
	ballot count.Ballot, sheets []count.Sheet, places []elections.Place,
) error {
	t, err := s.loadAttendance(ctx, kase, b.N)
	if err != nil || t.Voters == 0 {
		return err
	}

	if t.Came > 0 || b.Result == nil {
		b.Came = &t
	}

	for i := range b.Sheets {
		sheet := &b.Sheets[i]
		sheet.Came = t.Stations[sheet.Station]
		sheet.noteMismatch(ballot.DescribeExcess(sheets, sheet.Station, t.AssignedTo(places, sheet.Station)))
		if t.Came > 0 && sheet.Agreed {
			sheet.noteMismatch(describeMismatch(int64(sheet.Came), sheet.Issued))
		}
	}

	return nil
}

// noteMismatch puts text, which may be empty, before the sheet's other mismatches.
func (v *CountSheetView) noteMismatch(text string) {
	v.Mismatch = strings.Trim(text+"；"+v.Mismatch, "；")
}

// describeMismatch says how the number of handouts differs from the ballot papers on the count sheet,
// or "" if it does not.
func describeMismatch(came, issued int64) string {
	if came == issued {
		return ""
	}
	if came == 0 {
		return "本站未在平台登记领票，请对照纸质的选票发放登记册核对"
	}
	return fmt.Sprintf("领票登记 %d 人，计票单记载发出选票 %d 张，相差 %d", came, issued, max(came-issued, issued-came))
}

// VotingNow is the live turnout of the communities that are voting.
type VotingNow struct {
	Came        int                   `json:"came" doc:"the number of ballot papers collected in all these communities"`
	Communities []CommunityAttendance `json:"communities" doc:"the lowest share first"`
	partial.View
}

// CommunityAttendance is the live turnout of one community.
type CommunityAttendance struct {
	Number string `json:"number" doc:"the number of the case"`
	Title  string `json:"title"`
	Voters int    `json:"voters"`
	Came   int    `json:"came" doc:"the number of voters who have collected a ballot paper; 0: nobody has been noted yet"`

	SecondEntries []string `json:"second_entries,omitempty" doc:"the stations whose count sheet waits for a second entry that the caller may make"`
}

// getLiveTurnout returns the live turnout of the communities whose last ballot has no result yet.
func (s *Service) getLiveTurnout(ctx context.Context, in *unitInput) (*rest.Reply[VotingNow], error) {
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Open: new(true), Unit: in.Unit})
	if err != nil {
		return nil, err
	}

	held, err := s.Counting.LastBallots(ctx, caseNumbers(cases))
	if err != nil {
		return nil, err
	}
	cases = slices.DeleteFunc(cases, func(c record.Case) bool {
		h, voted := held[c.Number]
		return !voted || h.Ballot.Result != nil
	})
	came, err := s.Electorates.Came(ctx, caseNumbers(cases))
	if err != nil {
		return nil, err
	}

	now := VotingNow{Communities: []CommunityAttendance{}, View: s.describeView(ctx, in.Unit)}
	for _, c := range cases {
		b := held[c.Number].Ballot
		one := CommunityAttendance{
			Number: c.Number,
			Title:  c.Title,
			Voters: int(b.Election.Voters),
			Came:   came[c.Number][b.N],
		}
		if one.SecondEntries, err = s.listSecondEntries(ctx, c, b.N); err != nil {
			return nil, err
		}
		now.Came += one.Came
		now.Communities = append(now.Communities, one)
	}

	slices.SortFunc(now.Communities, func(a, b CommunityAttendance) int {
		return cmp.Or(electorate.CompareTurnout(a.Came, a.Voters, b.Came, b.Voters), cmp.Compare(a.Number, b.Number))
	})
	return rest.Answer(now), nil
}
