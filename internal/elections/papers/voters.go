package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Voter is a line of the roll. In a blank form all fields are empty.
type Voter struct {
	No    string `doc:"编号" help:"选民名单上的编号"`
	Name  string `doc:"姓名,required" help:"未导入名单时为空，供手工填写"`
	Group string `doc:"小组" help:"居民小组"`
	Home  string `doc:"房号" help:"如：3-1-201"`
	Agent string `doc:"受托人" help:"已公布的委托名单所列的受托人，或该选民使用的流动票箱；仅用于选票发放登记册"`
}

// VoterGroup is the voters of one group of residents.
type VoterGroup struct {
	Name   string  `doc:"组名" help:"居民小组的名称"`
	Voters []Voter `doc:"选民,required" help:"按编号排列"`
	// Places hides VoterCards.Places within the group, so that a template need not know whether groups have stations.
	Places string `doc:"投票地点" help:"该小组的投票站及地点；未按小组分站时列出全部投票站"`
}

// VoterCards are the voter cards (选民证) of an election.
type VoterCards struct {
	Heading
	Title  string       `doc:"证名" help:"选民证；由户代表、居民代表选举的加以注明"`
	Day    time.Time    `doc:"选举日" help:"当前确定的选举日"`
	Hours  string       `doc:"投票时间" help:"如：8:00 至 17:00"`
	Places string       `doc:"投票地点" help:"各投票站及地点；版面不足时仅列站名，或提示查看公告"`
	Groups []VoterGroup `doc:"居民小组,required" help:"每个居民小组一项；流动票箱选定的选民另列，每个票箱一项"`
}

const (
	// placesOnCard is how many characters a card has room for.
	placesOnCard = 64
	// cardsOnPage and linesOnPage fill one page of a blank form.
	cardsOnPage = 8
	linesOnPage = 18
	// linesForVisitors are for voters of other stations who are let vote here.
	linesForVisitors = 5
)

// formatPlaces lists the polling stations, without mobile boxes, for a voter card. If they do not fit, the text
// refers to the notice.
func formatPlaces(places []elections.Place) string {
	var full, names []string
	for _, p := range places {
		if p.Mobile == 0 {
			full, names = append(full, p.Name+"（"+p.Address+"）"), append(names, p.Name)
		}
	}
	for _, text := range []string{strings.Join(full, "、"), strings.Join(names, "、") + "，地点见公告"} {
		if len(names) > 0 && utf8.RuneCountInString(text) <= placesOnCard {
			return text
		}
	}
	return "见投票时间和地点公告"
}

// formatPlaceOf returns where a group votes: at its own station, or else at any.
func formatPlaceOf(places []elections.Place, group string) string {
	if own, assigned := elections.StationOf(places, group); assigned && group != "" {
		places = []elections.Place{own}
	}
	return formatPlaces(places)
}

// factOnceRollSettled returns the fact from which a document with voters' names is available; normally that is the
// argument then. If an imported roll is not settled, it returns a pending fact. If the roll is erased, it returns the
// zero fact, which lists no document.
func (s Source) factOnceRollSettled(ctx context.Context, e election, then elections.Fact) (elections.Fact, error) {
	r, err := s.Rolls.Electorate(ctx, e.kase.Number)
	switch {
	case err != nil || r.Anonymous:
		return elections.Fact{}, err
	case then.Known() && r.Version > 0 && !r.Settled:
		return elections.Fact{WaitsFor: "选民名单确定后"}, nil
	}
	return then, nil
}

// maxBlankLines limits the cards and lines that are printed for representatives whom an earlier release did not list.
const maxBlankLines = 300

// representatives returns a line for each voting residents' representative, blank if unnamed, or nil in
// other election modes.
func (e election) representatives() []Voter {
	if e.Election.Mode != rules.ResidentReps {
		return nil
	}
	lines := make([]Voter, max(len(e.Representatives), int(min(e.Election.Voters, maxBlankLines))))
	for i, name := range e.Representatives {
		lines[i].Name = name
	}
	return lines
}

// loadVotersAndLog reads those of the roll who may vote, and logs that the document titled paper is printed. Without
// a roll it returns e.representatives.
func (s Source) loadVotersAndLog(ctx context.Context, e election, paper string) (all []Voter, err error) {
	for page, err := range electorate.Pages(ctx, s.Rolls, e.kase.Number) {
		if err != nil {
			return nil, err
		}
		for _, v := range page {
			all = append(all, Voter{No: v.No, Name: v.Name, Group: v.Group, Home: v.Home})
		}
	}
	if len(all) == 0 {
		return e.representatives(), nil
	}

	base := elections.Base{Mode: e.Election.Mode, Voters: e.Election.Voters, Representatives: e.Representatives}
	imported := int64(len(all))
	wasWholeRoll := !e.kase.State.Open() && imported == base.Listed() // earlier releases did not compare its names
	if base.AsCounted(e.CountedVoters, imported).IsList() && !wasWholeRoll {
		lines := base.LinesIn(elections.IndexRoll(slicex.Map(all, Voter.line)))
		slices.SortStableFunc(lines, func(a, b elections.RollLine) int { return cmp.Compare(a.No, b.No) })
		all = slicex.Map(lines, func(l elections.RollLine) Voter {
			return Voter{No: l.No, Name: l.Name, Group: l.Group, Home: l.Home}
		})
	}
	return all, s.Readings.RecordPrinting(ctx, e.kase.Case, paper, "")
}

// groupVoters groups voters by residents' group, in order of first appearance. On the roll, voters added later stand
// outside their group.
func groupVoters(voters []Voter, places []elections.Place) (groups []VoterGroup) {
	at := map[string]int{}
	for _, v := range voters {
		if _, seen := at[v.Group]; !seen {
			at[v.Group] = len(groups)
			groups = append(groups, VoterGroup{Name: v.Group, Places: formatPlaceOf(places, v.Group)})
		}
		groups[at[v.Group]].Voters = append(groups[at[v.Group]].Voters, v)
	}
	return groups
}

// groupCards is groupVoters for voter cards: the named voters of each mobile box form a group of their own at the end.
func groupCards(voters []Voter, places []elections.Place) []VoterGroup {
	byBox := map[string][]Voter{}
	for _, v := range voters {
		box := elections.MobileBoxOf(places, v.line())
		byBox[box] = append(byBox[box], v)
	}

	groups := groupVoters(byBox[""], places)
	for _, p := range places {
		if len(p.Voters) > 0 && len(byBox[p.Name]) > 0 {
			groups = append(groups, VoterGroup{
				Name:   p.Name,
				Voters: byBox[p.Name],
				Places: "在" + p.Name + "投票，无需前往投票站",
			})
		}
	}

	return groups
}

func (s Source) defineVoterCards() document.Kind {
	const title = "选民证"
	return document.Define(document.Spec[VoterCards]{
		Key:           "election.voter_cards",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("voter_cards"),
		NoArchive:     true,
		MayRead:       s.checkVoterAccess,
		Sample: VoterCards{
			Heading: sampleHeading(),
			Title:   title,
			Day:     sampleDay(),
			Hours:   "8:00 至 17:00",
			Places:  formatPlaces(samplePlaces()),
			Groups:  groupVoters(sampleVoters(), samplePlaces()),
		},
		List: listUntilUsed(s, func(ctx context.Context, e election) ([]document.Document[VoterCards], error) {
			ready, err := s.factOnceRollSettled(ctx, e, e.Arranged)
			if !e.kase.State.Open() || e.Coming.Fact == (elections.Fact{}) { // nobody votes any more
				return nil, err
			}

			day := cmp.Or(e.Coming.Day, e.Day)
			if len(e.Counts) > 0 {
				ready = ready.And(e.Coming.Fact)
			}

			return listOnceKnown(e.kase, ready, document.Document[VoterCards]{
				Data: func(ctx context.Context) (VoterCards, error) {
					voters, err := s.loadVotersAndLog(ctx, e, title)
					if len(voters) == 0 {
						voters = make([]Voter, cardsOnPage)
					}
					holder := map[rules.ElectionMode]string{
						rules.HouseholdReps: "（户代表）",
						rules.ResidentReps:  "（居民代表）",
					}[e.Election.Mode]
					return VoterCards{
						Heading: e.heading(ready.At),
						Title:   title + holder,
						Day:     day.Start(),
						Hours:   e.Hours,
						Places:  formatPlaces(e.Places),
						Groups:  groupCards(voters, e.Places),
					}, err
				},
			}), err
		}),
	})
}

// Register is the list in which voters sign for their ballot papers at one station (选票发放登记册).
type Register struct {
	Heading
	Round   string    `doc:"轮次" help:"如：第 2 次投票：另行选举；第一次投票时为空"`
	Station string    `doc:"投票站" help:"投票站或流动票箱的名称"`
	Day     time.Time `doc:"投票日" help:"该投票站的投票日期"`
	Note    string    `doc:"情况" help:"中止、继续或重新投票的决定"`
	OnRoll  int64     `doc:"名单人数" help:"有权投票的人数"`
	Groups  string    `doc:"本站小组" help:"在该投票站投票的居民小组；未按小组分站时为空"`
	Here    int       `doc:"本站人数" help:"本站各小组的选民人数"`
	Mobile  int64     `doc:"流动投票人数" help:"流动票箱公布的人数，不含已除名人员；投票站为 0"`
	Proxies int       `doc:"委托人数" help:"公布的委托名单上的人数"`
	ByProxy bool      `doc:"可以委托" help:"由居民代表投票的不得委托"`
	Voters  []Voter   `doc:"选民,required" help:"本站选民，按居民小组排列；未按小组分站时为全部选民，流动票箱为选定的选民；其余为空行"`
}

func (s Source) defineHandoutRegister() document.Kind {
	const title = "选票发放登记册"
	return document.Define(document.Spec[Register]{
		Key:           "election.register",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionAndRecallKinds(),
		Template:      mustReadTemplate("register"),
		NoArchive:     true,
		MayRead:       s.checkVoterAccess,
		Sample: Register{
			Heading: sampleHeading(),
			Station: "第一投票站",
			Day:     sampleDay(),
			OnRoll:  3,
			Proxies: 1,
			ByProxy: true,
			Voters:  sampleVoters(),
		},
		List: listUntilUsed(s, func(ctx context.Context, e election) (docs []document.Document[Register], err error) {
			r, err := s.currentRound(ctx, e)
			if err != nil {
				return nil, err
			}

			ready := r.And(e.Arranged)
			if e.ProxyList != (elections.Fact{}) {
				ready = ready.And(e.ProxyList)
			}
			if ready, err = s.factOnceRollSettled(ctx, e, ready); !ready.Known() {
				return listOnceKnown(e.kase, ready, document.Document[Register]{}), err
			}

			for i, station := range r.Stations {
				if r.Box(station.Name).State == elections.BoxVoid {
					continue
				}
				docs = append(docs, document.Document[Register]{
					ID:    fmt.Sprintf("%d-%d", r.N, i+1),
					Title: r.title(title) + "：" + station.Name,
					At:    ready.At,
					Data: func(ctx context.Context) (Register, error) {
						return s.fillRegister(ctx, e, r, station, ready.At)
					},
				})
			}

			return docs, nil
		}),
	})
}

// fillRegister returns the data of a station's register (选票发放登记册), and logs that voters' names are printed. It lists
// the groups that the station serves. A mobile box gets its named voters and empty lines for the rest.
func (s Source) fillRegister(
	ctx context.Context, election election, r round, station elections.Station, at time.Time,
) (Register, error) {
	election, err := s.withoutLapsedProxies(ctx, election)
	if err != nil {
		return Register{}, err
	}

	reg := Register{
		Heading: election.heading(at),
		Round:   r.name(),
		Station: station.Name,
		Day:     r.dayAt(station.Name),
		Note:    r.BoxNote(station.Name),
		OnRoll:  r.Election.Voters,
		Mobile:  station.MobileVoters(),
		Proxies: len(election.Proxies),
		ByProxy: r.Election.Mode != rules.ResidentReps,
	}

	if station.Struck > 0 {
		reg.Note += fmt.Sprintf("已登记的选民中有 %d 人已除名，本票箱最多发放选票 %d 张。", station.Struck, reg.Mobile)
	}
	if station.Mobile > 0 {
		reg.Voters, err = s.listMobileVoters(ctx, election, station)
		return reg, err
	}

	voters, err := s.loadVotersAndLog(ctx, election, "选票发放登记册")
	if err != nil {
		return reg, err
	}

	if len(voters) == 0 {
		for _, p := range election.Proxies {
			reg.Voters = append(reg.Voters, Voter{
				No:    elections.RollNumber(p.VoterNo),
				Name:  p.Voter,
				Agent: elections.WithRollNumber(p.Agent, p.AgentNo),
			})
		}

		for _, p := range election.Places {
			for _, name := range p.Voters {
				reg.Voters = append(reg.Voters, Voter{Name: name, Agent: "在" + p.Name + "投票"})
			}
		}

		hasNames := len(reg.Voters) > 0
		reg.Voters = append(reg.Voters, make([]Voter, linesOnPage)...)
		if hasNames {
			err = s.Readings.RecordPrinting(ctx, election.kase.Case, "选票发放登记册", "")
		}

		return reg, err
	}

	proxies, err := s.loadProxiesWithRollNumbers(ctx, election)
	agents := map[string]string{}
	for _, p := range proxies {
		agents[p.VoterNo] = elections.WithRollNumber(p.Agent, p.AgentNo)
	}

	for i := range voters {
		voters[i].Agent = agents[voters[i].No]
		if box := elections.MobileBoxOf(election.Places, voters[i].line()); box != "" {
			voters[i].Agent = strings.TrimSpace(voters[i].Agent + " 在" + box + "投票")
		}
	}

	reg.OnRoll = int64(len(voters))
	var served []string
	groups := groupVoters(voters, election.Places)
	for _, g := range groups {
		if elections.IsServedAt(election.Places, g.Name, station.Name) {
			reg.Voters, served = append(reg.Voters, g.Voters...), append(served, g.Name)
		}
	}

	if len(served) < len(groups) {
		reg.Groups, reg.Here = strings.Join(served, "、"), len(reg.Voters)
		reg.Voters = append(reg.Voters, make([]Voter, linesForVisitors)...)
	}
	return reg, err
}

// listMobileVoters returns a line for each voter of a mobile box, and logs that names are printed if there are any.
func (s Source) listMobileVoters(ctx context.Context, e election, box elections.Station) ([]Voter, error) {
	at := slices.IndexFunc(e.Places, func(p elections.Place) bool { return p.Name == box.Name })
	if at < 0 || len(e.Places[at].Voters) == 0 {
		return make([]Voter, box.MobileVoters()), nil
	}
	named, err := s.loadVotersAndLog(ctx, e, "选票发放登记册")
	if err == nil && len(named) == 0 { // the roll is on paper
		for _, name := range e.Places[at].Voters {
			named = append(named, Voter{Name: name})
		}
		err = s.Readings.RecordPrinting(ctx, e.kase.Case, "选票发放登记册", "")
	}
	named = slices.DeleteFunc(named, func(v Voter) bool { return !e.Places[at].Names(v.line()) })
	return append(named, make([]Voter, max(int(box.MobileVoters())-len(named), 0))...), err
}

func (v Voter) line() elections.RollLine {
	return elections.RollLine{No: v.No, Name: v.Name, Group: v.Group, Home: v.Home}
}

func samplePlaces() []elections.Place {
	return []elections.Place{{Station: elections.Station{Name: "第一投票站"}, Address: "党群服务中心"}}
}

func sampleVoters() []Voter {
	return []Voter{
		{No: "00001", Name: "示例-陈一", Group: "1组", Home: "3-1-201", Agent: ""},
		{No: "00002", Name: "示例-林二", Group: "1组", Home: "3-1-202", Agent: "示例-陈一（00001）"},
		{No: "00003", Name: "示例-吴四", Group: "2组", Home: "5-2-102", Agent: ""},
	}
}
