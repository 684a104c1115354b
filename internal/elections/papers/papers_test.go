package papers

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/rules"
)

func TestTemplates(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, Kinds(Source{})...)
}

func TestBallotHasAsManyWriteInSpacesAsSeats(t *testing.T) {
	t.Parallel()
	for seats := range int64(8) {
		c := rules.Contest{Office: rules.Member, Seats: seats + 1, Candidates: blanks(seats + 4)}
		boxes := map[string]int64{}
		for _, line := range (election{}).ballotPaper(round{}, "", []rules.Contest{c}).Offices[0].Rows {
			require.LessOrEqual(t, len(line.Boxes), boxesInLine)
			for _, b := range line.Boxes {
				boxes[b.Role]++
			}
		}
		require.Equal(t, map[string]int64{"候选人": seats + 4, "另选他人": seats + 1}, boxes)
	}
}

func TestInstructionsFollowTheRuleAndTheBallot(t *testing.T) {
	t.Parallel()
	all, women := sampleContests(), []rules.Contest{{Office: rules.WomanMember, Seats: 1}}
	strict := count.Ballot{
		Election: rules.Election{Rule: rules.ElectionRule{OvermarkVoidsAll: true, DualVoidsAll: true}},
	}
	for _, c := range []struct {
		ballot    count.Ballot
		contests  []rules.Contest
		says, not string
	}{
		{count.Ballot{}, all, "该职务部分无效", "整张"},
		{strict, all, "任一职务多于应选名额的，整张选票无效", "照常计票"},
		{strict, all, "将同一人选为两个职务的", "妇女"},
		{strict, all[:1], "该选票无效", "两个职务"},
		{count.Ballot{}, women, "仅限妇女当选", "得票相同"},
		{count.Ballot{Tie: &rules.Revote{}}, all[:1], "不得另选他人", "填写姓名"},
	} {
		text := strings.Join(election{}.ballotPaper(round{Ballot: c.ballot}, "", c.contests).Instructions, "")
		require.Contains(t, text, c.says)
		require.NotContains(t, text, c.not)
	}
}

// A ballot that an earlier release opened keeps the order in which its names were typed.
func TestBallotClaimsNoOrderThatItLacks(t *testing.T) {
	t.Parallel()
	require.Empty(t, election{}.describeOrder(round{}, rules.Contest{Candidates: []string{"潘明", "丁明"}}))
	require.Equal(t, byStrokes, election{}.describeOrder(round{}, rules.Contest{Candidates: []string{"丁明", "潘明"}}))
}

func TestCardNamesTheStationsAsFarAsTheyFit(t *testing.T) {
	t.Parallel()
	stations := func(n int) []elections.Place {
		places := []elections.Place{{Station: elections.Station{Name: "流动票箱", Mobile: 9}}}
		for i := range n {
			places = append(places, elections.Place{
				Station: elections.Station{Name: fmt.Sprintf("第%d站", i+1)},
				Address: "党群服务中心一楼大厅",
			})
		}
		return places
	}
	require.Equal(t, "第1站（党群服务中心一楼大厅）", formatPlaces(stations(1)))
	require.Equal(t, "第1站、第2站、第3站、第4站、第5站，地点见公告", formatPlaces(stations(5)))
	require.Equal(t, "见投票时间和地点公告", formatPlaces(stations(30)))
}

func TestVotersWhoWereAddedLaterStayWithTheirGroup(t *testing.T) {
	t.Parallel()
	one := Voter{No: "1", Group: "1组"}
	two := Voter{No: "2", Group: "2组"}
	late := Voter{No: "3", Group: "1组"}
	const place = "第一投票站（党群服务中心）"
	want := []VoterGroup{{"1组", []Voter{one, late}, place}, {"2组", []Voter{two}, place}}
	require.Equal(t, want, groupVoters([]Voter{one, two, late}, samplePlaces()))
}

func TestBallotKeepsItsOrderWhenSomebodyOnItRetires(t *testing.T) {
	t.Parallel()
	e := election{
		Record: elections.Record{
			Preselected: []rules.Office{rules.Chair},
			Election: rules.Election{
				Contests: []rules.Contest{{Office: rules.Chair, Candidates: []string{"潘明", "丁明"}}},
			},
		},
	}
	require.Equal(t, "按预选得票数排列", e.describeOrder(round{}, rules.Contest{
		Office:     rules.Chair,
		Candidates: []string{"潘明", "王明", "丁明"},
	}))
	require.Equal(t, byStrokes, e.describeOrder(round{}, rules.Contest{
		Office:     rules.Chair,
		Candidates: []string{"丁明", "王明", "潘明"},
	}))
}

func TestTemplatesCannotLeaveOutThePeople(t *testing.T) {
	t.Parallel()
	inOffice := func(text string) string { return "{{#选票}}{{#职务}}{{名额}}" + text + "{{/职务}}{{/选票}}" }
	for _, c := range []struct {
		kind          document.Kind
		markup, lacks string
	}{
		{Source{}.defineBallot(), inOffice("{{候选人}}"), ""},
		{Source{}.defineBallot(), inOffice(""), "{{候选人}} 或 {{#行}}"},
		{Source{}.defineBallot(), inOffice("{{#行}}{{#格}}{{类别}}{{/格}}{{/行}}"), "{{姓名}}"},
		{Source{}.definePartyBallot(), "{{名额}}", "{{候选人}} 或 {{#行}}"},
		{Source{}.defineCertificates(), "{{本届}}", "{{#当选人}}"},
		{Source{}.defineHandover(), "{{本届}}", ""},
	} {
		c.kind.Template = c.markup
		_, err := c.kind.Open(nil)
		if c.lacks == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.lacks)
		}
	}
}

func TestPartyReportListsVotesFromMostToFewest(t *testing.T) {
	t.Parallel()
	votes := []rules.Votes{{Name: "潘明", For: 6}, {Name: "王明", For: 8}, {Name: "丁明", For: 6}}
	e := partyElection{
		PartyRecord: elections.PartyRecord{
			Meetings: []elections.PartyMeeting{{Rounds: []elections.PartyRound{{Votes: votes}}}},
		},
	}
	require.Equal(t, []PartyLine{
		{"王明", 8, true}, {"丁明", 6, true}, {"潘明", 6, true},
	}, e.report().Meetings[0].Rounds[0].Votes)
}

func TestTheCardOfAMobileVoterNamesHerBox(t *testing.T) {
	t.Parallel()
	walks, stays := Voter{No: "1", Name: "甲", Group: "1组"}, Voter{No: "2", Name: "乙", Group: "1组"}
	places := append(samplePlaces(), elections.Place{
		Station: elections.Station{Name: "东箱", Mobile: 1},
		Voters:  []string{"乙"},
	})
	want := []VoterGroup{{"1组", []Voter{walks}, "第一投票站（党群服务中心）"}, {"东箱", []Voter{stays}, "在东箱投票，无需前往投票站"}}
	require.Equal(t, want, groupCards([]Voter{walks, stays}, places))
}
