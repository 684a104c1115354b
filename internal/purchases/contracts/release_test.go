package contracts

import (
	"encoding/json"
	"flag"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases/contracts/ocdstest"
	"gongzhi/rules"
)

var update = flag.Bool("update", false, "write the sample of open data anew")

// TestRelease compares open data with the standard and with a stored sample.
func TestRelease(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	p.does(paid(t, 1, 300_000_05, "P1"))
	p.does(paid(t, 1, 1, "P2"))
	p.does(Entry{Undo: &Undo{Seq: 4, Why: "写错"}})
	p.does(Entry{Change: &Change{Milestone: 2, Due: day(t, "2027-11-20"), Why: "提前"}})
	p.does(Entry{
		Supplement: &Supplement{
			Number:    "HT-2026-08-1",
			Signed:    day(t, "2027-08-01"),
			Why:       "新增两栋楼",
			Milestone: Milestone{Name: "新增", Due: day(t, "2027-11-30"), Items: []Item{{Name: "上门照护", Fen: 91_200_00}}},
		},
	})
	release, err := LatestRelease(publication, nil, StoredBook{"c1", p.book})
	require.NoError(t, err)
	raw, err := json.MarshalIndent(release, "", "  ")
	require.NoError(t, err)
	ocdstest.Validate(t, raw)
	require.NotContains(t, string(raw), "示例-周六", "no names of officials")
	require.Contains(t, string(raw), `"amount": -0.01`, "what was taken back is offset")
	require.True(t, slices.Contains(strings.Fields(string(raw)), `300000.05,`))

	const sample = "testdata/release.json"
	if *update {
		require.NoError(t, os.WriteFile(sample, append(raw, '\n'), 0o644))
	}
	stored, err := os.ReadFile(sample)
	require.NoError(t, err)
	require.Equal(t, strings.TrimSpace(string(stored)), string(raw))
}

func TestTheStateOfAContractInOpenData(t *testing.T) {
	t.Parallel()
	p, spent := started(t), granted(t).after(paid(t, 1, 456_000_00, "P1"), passed(t, 2), paid(t, 2, 456_000_00, "P2"))
	ended := func(d string) *play { return p.after(terminatedOn(t, d)) }
	for name, test := range map[string]struct {
		in         *play
		status     string // of the contract, and then of its milestones
		until      string
		amendments int
	}{
		"ended before it began": {
			in:         ended("2026-11-30"),
			status:     "terminated notMet notMet",
			until:      "",
			amendments: 1,
		},
		"ended on its first day": {
			in:         ended("2026-12-01"),
			status:     "terminated notMet notMet",
			until:      "2026-12-01 23:59:59",
			amendments: 1,
		},
		"ended after its term": {
			in:         ended("2027-12-01"),
			status:     "terminated notMet notMet",
			until:      "2027-11-30 23:59:59",
			amendments: 1,
		},
		"a dropped milestone": {
			in:         p.after(cutBy(t, Cut{2, 1, 456_000_00})),
			status:     "active scheduled notMet",
			until:      "2027-11-30 23:59:59",
			amendments: 1,
		},
		"paid by the advance": {
			in:         advanced(t).after(reducedTo(t, 2, 1)),
			status:     "active met partiallyMet scheduled",
			until:      "2027-11-30 23:59:59",
			amendments: 0,
		},
		"part of an advance": {
			in:         granted(t).after(paid(t, 1, 1, "P1")),
			status:     "active partiallyMet scheduled",
			until:      "2027-11-30 23:59:59",
			amendments: 0,
		},
		"an unsettled grant": {in: spent, status: "active met met", until: "2027-11-30 23:59:59", amendments: 0},
		"settled at nothing": {
			in:         granted(t).after(settledAt(t, 0)),
			status:     "terminated notMet notMet",
			until:      "2027-11-30 23:59:59",
			amendments: 1,
		},
	} {
		contract := test.in.book.toOCDSContract("A", ocdsRef{}, ocdsRef{})
		status, until := contract.Status, ""
		for _, m := range contract.Implementation.Milestones {
			status += " " + m.Status
		}
		if end := contract.Period.End; !end.IsZero() {
			until = end.Format(time.DateTime)
		}
		assert.Equal(t, test.status, status, name)
		assert.Equal(t, test.until, until, name)
		assert.Equal(t, test.amendments, len(contract.Amendments), name)
	}
}

func TestAReleaseDeletesWhatNoLongerHolds(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ before, now, want string }{
		{`{"a":1,"b":{"c":2}}`, `{"b":{}}`, `{"a":null,"b":{"c":null}}`},
		{`{"a":["x"],"b":["x"],"c":[]}`, `{"a":["y"]}`, `{"a":["y"],"b":null,"c":[]}`},
		{`[{"id":1,"a":1},{"id":2,"a":2}]`, `[{"id":1,"b":1}]`, `[{"id":1,"a":null,"b":1},{"id":2,"a":null}]`},
		{`{"a":[{"id":1,"awardID":2,"b":3}]}`, `{}`, `{"a":[{"id":1,"awardID":2,"b":null}]}`},
	} {
		var before, now any
		require.NoError(t, json.Unmarshal([]byte(c.before), &before))
		require.NoError(t, json.Unmarshal([]byte(c.now), &now))
		raw, err := json.Marshal(overlay(before, now, nullOut))
		require.NoError(t, err)
		assert.JSONEq(t, c.want, string(raw))
	}
}

func TestOpenDataWritesFenAsYuan(t *testing.T) {
	t.Parallel()
	written, err := json.Marshal([]decimal{0, 1, -1, 912_000_00})
	require.NoError(t, err)
	require.Equal(t, "[0.00,0.01,-0.01,912000.00]", string(written))
}

func TestAnUnpaidAdvanceIsScheduledUntilATerminationCancelsIt(t *testing.T) {
	t.Parallel()
	unpaid := quarterly(t, 0)
	worthless := unpaid.after(reducedTo(t, 2, 0), reducedTo(t, 3, 0), reducedTo(t, 4, 0), reducedTo(t, 5, 0))
	for name, test := range map[string]struct {
		in     *play
		status string
	}{
		"the work is worth nothing so far": {worthless, "scheduled"},
		"terminated with a share earned":   {unpaid.after(passed(t, 2), terminated(t, 25_000_00)), "scheduled"},
		"terminated with nothing earned":   {unpaid.after(terminated(t, 0)), "notMet"},
	} {
		t.Run(name, func(t *testing.T) {
			book := test.in.book
			require.Equal(t, test.status, book.toOCDSMilestone(1, book.Stages[0]).Status)
		})
	}
}

func TestTheMethodOfAContractWithoutNotices(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		channel        rules.Channel
		number, method string
	}{
		"a grant after a call":        {rules.Grant, caseNumber, "open"},
		"a grant without a call":      {rules.Grant, "", "direct"},
		"a small purchase has a case": {rules.BelowLimit, caseNumber, "limited"},
	} {
		t.Run(name, func(t *testing.T) {
			p := registered(t, func(c *Terms) { c.Channel, c.Case = test.channel, test.number })
			latest, err := LatestRelease(publication, nil, stored("b1", p.book, 1))
			require.NoError(t, err)
			require.Equal(t, test.method, latest.Releases[0].Tender.Method)
		})
	}
}
