package ruling

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestPostponement_GoesBeyondTheTermAndGivesRunningElectionsALaterDay(t *testing.T) {
	t.Parallel()
	r := newRecords(t)
	r.today = electionDay.AddDays(-10)
	in := PostponementIntake(r)
	// request counts its days from the election day.
	request := func(until, day int) Request {
		return Request{
			Communities: []string{"0101"},
			Reason:      "整体搬迁",
			Until:       electionDay.AddDays(until),
			Day:         electionDay.AddDays(day),
		}
	}
	r.expect(in, byStreet, Request{Until: r.today}, "block form.required 理由", "block postponement.until 须晚于今天",
		"block election.community 本街道的社区")
	for _, communities := range [][]string{{"0201"}, {"0101", "0101"}} {
		f := request(9, 9)
		f.Communities = communities
		r.expect(in, byStreet, f, "block election.community 不得重复")
	}
	r.expect(in, byStreet, request(8, 1), "block postponement.within_term 2026年11月30日")
	r.expect(in, byStreet, request(9, 9))
	r.expect(in, byStreet, request(9, 10), "block postponement.day 不晚于")
	r.expect(in, byStreet, request(9, 0), "warn postponement.day 不作变更")
	r.expect(in, byStreet, request(9, -10), "block postponement.day 须晚于今天", "warn postponement.day 不作变更")
	f := request(9, 1)
	f.Day = calendar.Date{}
	r.expect(in, byStreet, f, "block form.required 新的选举日")

	r.file("DJ-1", partyKind, map[string]any{"community": "0101", "day": electionDay})
	r.file("DJ-2", partyKind, map[string]any{"community": "0101", "day": r.today, "held": r.today})
	f = request(9, 1)
	r.expect(in, byStreet, f, "warn postponement.party_day DJ-1")
	f.PartyDay = f.Until
	moves, err := PostponementHooks(r).Moves(t.Context(), "YQ-1", r.marshal(f))
	require.NoError(t, err)
	assert.Equal(t, []string{"DJ-1 2026-12-01", "XJ-1 2026-11-23"}, slicex.Map(moves, func(m elections.Move) string {
		return m.Case + " " + m.Day.String()
	}))
	r.file("YQ-1", elections.Postponement, f)
	r.expect(in, byStreet, f, "block postponement.pending YQ-1")
}

func TestPostponement_IsTooLateOnceABallotHasOpened(t *testing.T) {
	t.Parallel()
	r := newRecords(t)
	r.file("YQ-1", elections.Postponement, Request{Communities: []string{"0101"}})

	refusal := func() string {
		refused, err := PostponementIntake(r).RefusedAnswers(t.Context(), "YQ-1", Approve.Name, r.today.Start())
		require.NoError(t, err)
		if refused == nil {
			return ""
		}
		return refused[procedure.Agree].Error()
	}
	assert.Empty(t, refusal())

	r.poll.Ballot = 1
	assert.Contains(t, refusal(), "已到投票日")
	r.count(650)
	assert.Contains(t, refusal(), "已产生当选人")
}
