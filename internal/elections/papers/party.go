package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity/strokes"
)

// This file defines the documents for the election of a community's Communist Party organisation, in which its
// members vote at a meeting.

// PartyHeading holds the placeholders that all documents of a Party election have.
type PartyHeading struct {
	Election     string `doc:"选举名称" help:"如：中共槐荫社区第七届委员会选举"`
	Organisation string `doc:"党组织" help:"如：中共槐荫社区委员会；未登记全称时为“槐荫社区党组织”"`
}

func partyHeading(community string, term int64) PartyHeading {
	return PartyHeading{fmt.Sprintf("%s第 %d 届党组织换届选举", community, term), community + "党组织"}
}

// partyElection is a Party election with its record.
type partyElection struct {
	elections.PartyRecord
	kase document.Case
}

func (e partyElection) heading(at time.Time) PartyHeading {
	if e.Organisation == "" {
		return partyHeading(e.kase.UnitName(e.Community, at), e.Term)
	}
	return namedPartyHeading(e.Organisation, e.Term)
}

// namedPartyHeading returns the heading of an organisation whose full name is known. The term stands before the kind of
// committee: 中共槐荫社区第五届支部委员会选举.
func namedPartyHeading(organisation string, term int64) PartyHeading {
	place, committee := organisation, "委员会"
	for _, kind := range []string{"总支部委员会", "总支委员会", "支部委员会", "委员会"} {
		if before, found := strings.CutSuffix(organisation, kind); found {
			place, committee = before, kind
			break
		}
	}
	return PartyHeading{place + formatTerm(term) + committee + "选举", organisation}
}

// formatTerm writes a term from 1 to 99 as official papers do: 第五届, 第十二届.
func formatTerm(term int64) string {
	digits := []string{"", "一", "二", "三", "四", "五", "六", "七", "八", "九"}
	tens, ones := term/10, term%10
	switch {
	case term < 1 || term > 99:
		return fmt.Sprintf("第 %d 届", term)
	case tens == 0:
		return "第" + digits[ones] + "届"
	case tens == 1:
		return "第十" + digits[ones] + "届"
	}
	return "第" + digits[tens] + "十" + digits[ones] + "届"
}

// definePartyDocument defines a document of Party elections. of lists the documents of one election.
func definePartyDocument[T any](
	s Source, spec document.Spec[T], of func(partyElection) []document.Document[T],
) document.Kind {
	spec.Procedures = []procedure.Kind{kindParty}
	spec.List = func(_ context.Context, c document.Case) ([]document.Document[T], error) {
		readRecord := s.Hooks[c.Kind].PartyRecord
		if readRecord == nil {
			return nil, nil
		}
		r, err := readRecord(c.Form, c.Events)
		if err != nil {
			return nil, fmt.Errorf("the papers of %s: %w", c.Number, err)
		}
		return of(partyElection{r, c}), nil
	}
	return document.Define(spec)
}

// partyVote is a vote of the Party election that needs a ballot paper and a count sheet.
type partyVote struct {
	elections.Fact
	id, name string
	contest  rules.Contest
	writeIns int64
}

// votes returns the votes that need a ballot paper: the election of the members, a tie-break while one is due and,
// until a secretary is elected, a vote with blank names for what the meeting decides on the spot (a tie-break, open
// seats, the secretary).
func (e partyElection) votes() []partyVote {
	all := []partyVote{{
		Fact:     e.Approved,
		id:       "members",
		contest:  rules.Contest{Seats: e.Seats, Candidates: e.Candidates},
		writeIns: e.Seats,
	}}

	if e.RunoffDue.Known() {
		all = append(all, partyVote{Fact: e.RunoffDue, id: "runoff", name: "得票相同的再次投票", contest: e.Runoff})
	}

	if e.Approved.Known() && e.Secretary == "" && e.kase.State.Open() {
		all = append(all, partyVote{
			Fact:    e.Approved,
			id:      "blank",
			contest: rules.Contest{Candidates: blanks(int64(len(e.Candidates)))},
		})
	}

	return all
}

// title returns a document's title with the name of the vote appended.
func (v partyVote) title(paper string) string {
	switch {
	case v.id == "blank":
		return paper + "（空白，供当场再次投票和选举书记用）"
	case v.name != "":
		return paper + "（" + v.name + "）"
	}
	return paper
}

// PartyBallot is a ballot paper or a blank count sheet of a Party election.
type PartyBallot struct {
	PartyHeading
	Round string `doc:"轮次" help:"如：得票相同的再次投票；第一次投票时为空"`
	BallotOffice
	OpenToOthers bool `doc:"可以另选" help:"本次投票可以另选他人"`
}

// definePartyVoteDocument defines a ballot paper or count sheet that is printed once for each vote of a Party election.
func (s Source) definePartyVoteDocument(key, title string, noArchive bool) document.Kind {
	const label = "党组织委员"
	return definePartyDocument(
		s,
		document.Spec[PartyBallot]{
			Key:           "party." + key,
			Title:         title,
			NotesReadings: true,
			Template:      mustReadTemplate("party_" + key),
			NoArchive:     noArchive,
			Sample: PartyBallot{
				PartyHeading: partyHeading("示例社区", 7),
				BallotOffice: ballotOffice(label, sampleContests()[2], byStrokes, 3),
				OpenToOthers: true,
			},
		},
		func(e partyElection) (docs []document.Document[PartyBallot]) {
			for _, v := range e.votes() {
				docs = append(docs, listOnceKnown(e.kase, v.Fact, newDocument(v.id, v.title(title), func() PartyBallot {
					if v.id == "blank" {
						return PartyBallot{
							PartyHeading: e.heading(v.At),
							BallotOffice: ballotOffice("", v.contest, "", 0),
						}
					}
					return PartyBallot{
						PartyHeading: e.heading(v.At),
						Round:        v.name,
						BallotOffice: ballotOffice(label, v.contest, byStrokes, v.writeIns),
						OpenToOthers: v.writeIns > 0,
					}
				}))...)
			}
			return docs
		},
	)
}

func (s Source) definePartyBallot() document.Kind {
	return s.definePartyVoteDocument("ballot", "党组织选举的选票", false)
}

func (s Source) definePartyCountSheet() document.Kind {
	return s.definePartyVoteDocument("count_sheet", "党组织选举的计票结果报告单", true)
}

// PartyReport is the written report to the superior Party committee.
type PartyReport struct {
	PartyHeading
	Superior    string         `doc:"上级党组织" help:"如：梧桐里街道党工委"`
	Seats       int64          `doc:"应选人数" help:"委员名额"`
	Candidates  []string       `doc:"候选人" help:"街道党工委批准的候选人，按姓氏笔画排列"`
	Meetings    []PartyMeeting `doc:"会议,required" help:"选出委员的党员大会；再次召开的另列一项"`
	Ruling      string         `doc:"认定" help:"街道党工委对得票仅超过实到会人数一半者是否当选的认定"`
	Explanation string         `doc:"计票说明" help:"数字有疑点时写明的原因"`
	Fewer       int64          `doc:"同意减少名额" help:"同意不再选举缺额的人数；名额已选满时为 0"`
	Count       int            `doc:"当选人数" help:"当选的委员人数"`
	Members     []string       `doc:"委员,required" help:"当选的委员"`
	Unseated    string         `doc:"当选人变动" help:"当选后不列入委员会的人员，以顿号分隔"`
	Secretary   string         `doc:"书记" help:"报告结果前为空，供手工填写"`
	Deputies    string         `doc:"副书记" help:"多人时以顿号分隔；报告结果前为空"`
}

// PartyMeeting is one meeting of members.
type PartyMeeting struct {
	Held     time.Time    `doc:"开会日期" help:"党员大会的日期"`
	Due      int64        `doc:"应到会" help:"有选举权的党员人数"`
	Present  int64        `doc:"实到会" help:"到会的有选举权的党员人数"`
	Issued   int64        `doc:"发出选票" help:"发出的选票张数"`
	Returned int64        `doc:"收回选票" help:"收回的选票张数"`
	Rounds   []PartyRound `doc:"投票" help:"本次会议的各次投票"`
}

// PartyRound is one vote of a meeting.
type PartyRound struct {
	Title string      `doc:"名称" help:"如：第一次投票"`
	Votes []PartyLine `doc:"得票" help:"每人一项，按得票数降序排列"`
}

// PartyLine is one person's votes.
type PartyLine struct {
	Name    string `doc:"姓名" help:"候选人或另选人"`
	For     int64  `doc:"赞成" help:"赞成票"`
	WriteIn bool   `doc:"另选他人" help:"得票人不是经批准的候选人"`
}

func (s Source) definePartyReport() document.Kind {
	sample := PartyReport{
		PartyHeading: partyHeading("示例社区", 7),
		Superior:     "示例街道党工委",
		Seats:        1,
		Candidates:   []string{"示例-丁一", "示例-王槐"},
		Count:        1,
		Meetings: []PartyMeeting{{
			Held:     sampleDay(),
			Due:      40,
			Present:  36,
			Issued:   36,
			Returned: 36,
			Rounds: []PartyRound{{
				"第一次投票",
				[]PartyLine{{Name: "示例-丁一", For: 30, WriteIn: false}, {Name: "示例-王槐", For: 6, WriteIn: false}},
			}},
		}},
		Members:   []string{"示例-丁一"},
		Secretary: "示例-丁一",
	}
	return definePartyDocument(s, document.Spec[PartyReport]{
		Key:      "party.report",
		Title:    "党组织选举结果的报告",
		Template: mustReadTemplate("party_report"),
		Sample:   sample,
	}, func(e partyElection) []document.Document[PartyReport] {
		return listOnceKnown(e.kase, e.Elected, newDocument("", "", e.report))
	})
}

func (e partyElection) report() PartyReport {
	at := e.Elected.At
	r := PartyReport{
		PartyHeading: e.heading(at),
		Superior:     e.superiorName(at),
		Seats:        e.Seats,
		Candidates:   e.Candidates,
		Ruling:       e.Ruling,
		Explanation:  e.Explanation,
		Fewer:        e.Fewer,
		Count:        len(e.Members),
		Members:      e.Members,
		Secretary:    e.Secretary,
		Deputies:     strings.Join(e.Deputies, "、"),
	}

	r.Unseated = strings.Join(e.Unseated, "、")
	for _, m := range e.Meetings {
		meeting := PartyMeeting{
			Held:     m.Held.Start(),
			Due:      m.Due,
			Present:  m.Present,
			Issued:   m.Issued,
			Returned: m.Returned,
		}
		for _, vote := range m.Rounds {
			round := PartyRound{Title: vote.Title}
			for _, v := range vote.Votes {
				round.Votes = append(round.Votes, PartyLine{
					Name:    v.Name,
					For:     v.For,
					WriteIn: !slices.Contains(e.Candidates, v.Name),
				})
			}
			slices.SortStableFunc(round.Votes, func(a, b PartyLine) int {
				return cmp.Or(cmp.Compare(b.For, a.For), strokes.Compare(a.Name, b.Name))
			})
			meeting.Rounds = append(meeting.Rounds, round)
		}
		r.Meetings = append(r.Meetings, meeting)
	}

	return r
}
