package papers

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
)

// ProxyForm is the blank form with which a voter names an agent (委托书).
type ProxyForm struct {
	Heading
	Day  time.Time `doc:"选举日" help:"当前确定的选举日"`
	Most int64     `doc:"最多受托人数" help:"每人可接受委托的人数上限"`
}

func (s Source) defineProxyForm() document.Kind {
	return document.Define(document.Spec[ProxyForm]{
		Key:           "election.proxy_form",
		Title:         "委托书（空白）",
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("proxy_form"),
		NoArchive:     true,
		Sample:        ProxyForm{Heading: sampleHeading(), Day: sampleDay(), Most: 3},
		List: listFromRecord(s, func(_ context.Context, e election) ([]document.Document[ProxyForm], error) {
			if e.ProxyList == (elections.Fact{}) || !e.kase.State.Open() || e.Coming.Fact == (elections.Fact{}) {
				return nil, nil
			}
			return listOnceKnown(e.kase, e.Seats, newDocument("", "", func() ProxyForm {
				return ProxyForm{Heading: e.heading(e.Seats.At), Day: e.Day.Start(), Most: e.Figures["proxies_most"]}
			})), nil
		}),
	})
}

// ProxyCards are the cards that agents show at the polling station (委托投票证), each with its stub.
type ProxyCards struct {
	Heading
	Day   time.Time   `doc:"选举日" help:"当前确定的选举日"`
	Cards []ProxyCard `doc:"委托,required" help:"公布的委托名单上每人一项"`
}

// ProxyCard is one checked proxy.
type ProxyCard struct {
	Serial  string `doc:"证号" help:"按公布的名单顺序编号，如 001"`
	Voter   string `doc:"委托人,required" help:"外出的选民"`
	VoterNo string `doc:"委托人编号" help:"选民名单上的编号"`
	Agent   string `doc:"受托人,required" help:"代为投票的选民"`
	AgentNo string `doc:"受托人编号" help:"选民名单上的编号"`
	Station string `doc:"投票站" help:"委托人所在小组的投票站；未按小组分站时为空"`
}

// withoutLapsedProxies returns e without the proxies that have lapsed by a change of an imported roll.
func (s Source) withoutLapsedProxies(ctx context.Context, e election) (election, error) {
	if len(e.Proxies) == 0 {
		return e, nil
	}
	struck, err := s.Struck(ctx, e.kase.Number)
	if err != nil || len(struck) == 0 {
		return e, err
	}
	isStruck, err := electorate.LoadStruckTest(ctx, s.Rolls, e.kase.Number, struck)
	e.Proxies = elections.StandingProxies(e.Proxies, e.Election.Mode, isStruck)
	return e, err
}

// loadProxiesWithRollNumbers returns e.Proxies with roll numbers: that of the only voter who matches a name, or
// else the one entered.
func (s Source) loadProxiesWithRollNumbers(ctx context.Context, e election) ([]elections.Proxy, error) {
	lines, err := s.Rolls.Namesakes(ctx, e.kase.Number, elections.ListProxyNames(e.Proxies))
	index := elections.IndexRoll(lines)
	number := func(name, no string) string {
		if meant := index.Find(name, no); len(meant) == 1 {
			return meant[0].No
		}
		return elections.RollNumber(no)
	}

	proxies := make([]elections.Proxy, len(e.Proxies))
	for i, p := range e.Proxies {
		proxies[i] = elections.Proxy{
			Voter:   p.Voter,
			VoterNo: number(p.Voter, p.VoterNo),
			Agent:   p.Agent,
			AgentNo: number(p.Agent, p.AgentNo),
		}
	}

	return proxies, err
}

func (s Source) defineProxyCards() document.Kind {
	const title = "委托投票证"
	return document.Define(document.Spec[ProxyCards]{
		Key:           "election.proxy_cards",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("proxy_cards"),
		NoArchive:     true,
		MayRead:       s.checkVoterAccess,
		Sample: ProxyCards{
			Heading: sampleHeading(),
			Day:     sampleDay(),
			Cards: []ProxyCard{{
				Serial:  "001",
				Voter:   "示例-林二",
				VoterNo: "00002",
				Agent:   "示例-陈一",
				AgentNo: "00001",
				Station: "第一投票站",
			}},
		},
		List: listFromRecord(s, func(ctx context.Context, e election) ([]document.Document[ProxyCards], error) {
			over := !e.kase.State.Open() || e.Coming.Fact == (elections.Fact{})
			if over && len(e.Proxies) > 0 && len(e.Counts) > 0 {
				return []document.Document[ProxyCards]{{Used: true}}, nil
			}

			e, err := s.withoutLapsedProxies(ctx, e)
			if err != nil {
				return nil, err
			}
			if over || (e.ProxyList.Known() && len(e.Proxies) == 0) {
				return nil, nil
			}

			return listOnceKnown(e.kase, e.ProxyList, document.Document[ProxyCards]{
				Data: func(ctx context.Context) (ProxyCards, error) {
					cards := ProxyCards{Heading: e.heading(e.ProxyList.At), Day: e.Day.Start()}
					proxies, err := s.loadProxiesWithRollNumbers(ctx, e)
					if err != nil {
						return cards, err
					}

					lines, err := s.Rolls.Namesakes(ctx, e.kase.Number,
						slicex.Map(proxies, func(p elections.Proxy) string { return p.Voter }))
					if err != nil {
						return cards, err
					}

					roll := elections.IndexRoll(lines)
					for i, p := range proxies {
						var own elections.Place
						if meant := roll.Find(p.Voter, p.VoterNo); len(meant) == 1 {
							own, _ = elections.StationOf(e.Places, meant[0].Group)
						}
						cards.Cards = append(cards.Cards, ProxyCard{
							Serial:  fmt.Sprintf("%03d", i+1),
							Voter:   p.Voter,
							VoterNo: p.VoterNo,
							Agent:   p.Agent,
							AgentNo: p.AgentNo,
							Station: own.Name,
						})
					}

					return cards, s.Readings.RecordPrinting(ctx, e.kase.Case, title, "")
				},
			}), nil
		}),
	})
}
