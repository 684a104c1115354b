package contracts

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts/ocdstest"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

var sampleFile = flag.String("sample", "", "write a release package to this file, for the standard's own tools")

var publication = Publication{Prefix: "ocds-213czf", URI: "urn:gongzhi:test", Unit: "XW-01", Buyer: "梧桐里街道"}

func hour(n int) time.Time { return time.Date(2026, 9, 1, n, 0, 0, 0, time.UTC) }

// stored dates the entries of a book an hour apart.
func stored(id string, b *Book, from int) StoredBook {
	for i := range b.Entries {
		b.Entries[i].At = hour(from + i)
	}
	return StoredBook{id, b}
}

// twoLots: lot 1 goes to a consortium, whose contract is registered twice and ends early. Lot 2 fails, and is awarded
// in a second round.
func twoLots(t *testing.T) []Source {
	invite := purchases.Notice{
		ID:      "P-5",
		At:      hour(2),
		Step:    purchases.Invited,
		Process: "P",
		Title:   "养老服务",
		Channel: rules.Talks,
		Budget:  1_200_000_00,
		Term:    care(t).Term,
		Closes:  hour(3),
		Lots:    []purchases.InvitedLot{{Title: "照护", Budget: 960_000_00}, {Title: "助餐", Budget: 240_000_00}},
	}

	firms := []purchases.ConsortiumMember{
		{Name: "示例-春晖", Code: "52510100MJ0000018W"},
		{Name: "示例-邻里", Code: "91350100M000100Y43"},
	}
	mistaken, p := started(t), started(t)
	mistaken.does(supplement(t))
	mistaken.does(Entry{Void: &Void{Why: "登记有误"}})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed}))
	p.does(paid(t, 1, 456_000_00, "P1"))
	p.does(undo(3))
	p.does(undo(2))
	worthless := Judged{Item: 2, Verdict: Reduced, Fen: new(int64(0)), Why: "示例-周六说没有做"}
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, worthless))
	p.does(paid(t, 1, 400_000_00, "P1"))
	p.does(termination(t))

	again := purchases.Notice{
		ID:      "L2-20",
		At:      hour(6),
		Step:    purchases.Invited,
		Process: "L2-r2",
		Retries: "P",
		Title:   "助餐",
		Channel: rules.Talks,
		Budget:  240_000_00,
	}

	return []Source{
		{
			Notices: []purchases.Notice{
				{ID: "P-2", At: hour(1), Step: purchases.Planned, Process: "P", Title: "养老服务", Need: "上门照护"},
				invite,
			},
		},
		{
			Notices: []purchases.Notice{
				{
					ID:      "L1-9",
					At:      hour(4),
					Step:    purchases.Awarded,
					Process: "P",
					Lot:     1,
					Awards:  []purchases.PublicAward{{ID: "L1-9", Firms: firms, Fen: 912_000_00}},
				},
				{ID: "L1-15", At: hour(9), Step: purchases.Contracted, Process: "P", Lot: 1, Award: "L1-9"},
			},
			Books: []StoredBook{stored("b1", mistaken.book, 8), stored("b2", p.book, 12)},
		},
		{
			Notices: []purchases.Notice{
				{ID: "L2-9", At: hour(4), Step: purchases.Failed, Process: "P", Lot: 2},
				again,
				{
					ID:      "L2-30",
					At:      hour(7),
					Step:    purchases.Awarded,
					Process: "L2-r2",
					Awards: []purchases.PublicAward{
						{ID: "L2-30", Firms: []purchases.ConsortiumMember{{Name: "示例-暖阳"}}, Fen: 1},
					},
				},
			},
		},
	}
}

func TestReleasesOfAPurchase(t *testing.T) {
	t.Parallel()
	sources := twoLots(t)
	all, err := Releases(publication, sources)
	require.NoError(t, err)
	var tags []string
	for i, r := range all.Releases {
		tags = append(tags, strings.Join(r.Tag, "+"))
		require.True(t, i == 0 || r.OCID != all.Releases[i-1].OCID || r.Date.After(all.Releases[i-1].Date), r.ID)
	}
	require.Equal(t,
		"planning tender award tenderUpdate contract contractUpdate contract implementation implementation implementationUpdate implementationUpdate "+
			"implementation implementation contractTermination tender award",
		strings.Join(tags, " "),
	)
	last, retry := all.Releases[13], all.Releases[15]
	require.Equal(t, []string{"open", "complete", "complete", "unsuccessful"}, []string{
		last.Tender.Method,
		last.Tender.Status,
		last.Tender.Lots[0].Status,
		last.Tender.Lots[1].Status,
	})
	require.Len(t, last.Awards[0].Suppliers, 2)
	c := last.Contracts[0]
	require.Equal(t, []string{"terminated", "partiallyMet", "notMet"}, []string{
		c.Status,
		c.Implementation.Milestones[0].Status,
		c.Implementation.Milestones[1].Status,
	})
	require.Equal(t, ocdsValueOfFen(400_000_00), c.Value)
	require.Equal(t, []ocdsRelated{{"P", []string{"unsuccessfulProcess"}, "ocid", "ocds-213czf-P"}}, retry.Related)
	require.Equal(t, last.Date, all.PublishedDate)

	raw, err := json.Marshal(all)
	require.NoError(t, err)
	require.NotContains(t, string(raw), "周六")
	latest, err := json.Marshal(last)
	require.NoError(t, err)
	require.Contains(t, string(latest), `"id":"3-reversal"`)
	paid := c.Implementation.Transactions
	require.Equal(t, []ocdsValue{
		ocdsValueOfFen(456_000_00),
		ocdsValueOfFen(-456_000_00),
		ocdsValueOfFen(400_000_00),
	}, []ocdsValue{paid[0].Value, paid[1].Value, paid[2].Value})
	ocdstest.Validate(t, raw)
	if *sampleFile != "" {
		require.NoError(t, os.WriteFile(*sampleFile, raw, 0o644))
	}

	sources[1].Books = sources[1].Books[:1]
	before, err := Releases(publication, sources)
	require.NoError(t, err)
	require.Equal(t, all.Releases[:6], before.Releases[:6], "what is published never changes")
	require.Empty(t, before.Releases[5].Contracts, "a void entry is no contract")

	sources = twoLots(t)
	sources[1].Notices = sources[1].Notices[:1]
	unannounced, err := Releases(publication, sources)
	require.NoError(t, err)
	require.False(t, slices.ContainsFunc(unannounced.Releases, func(r ocdsRelease) bool {
		return len(r.Contracts) > 0
	}))
	preview, err := LatestRelease(publication, sources, sources[1].Books[1])
	require.NoError(t, err)
	require.Equal(t, c, preview.Releases[0].Contracts[0])
}

func TestContractKeepsTheIDOfItsNotice(t *testing.T) {
	t.Parallel()
	registered := care(t).Number
	for _, c := range []struct {
		name, stated string
		notice       int // its hour; the first registration is at 8, and is void at 10
		id           string
	}{
		{"stated", "HT-X", 7, "HT-X"},
		{"unknown", "", 7, "L1-9"},
		{"registered before", "", 9, registered},
		{"void before", "", 11, "L1-9"},
	} {
		sources := twoLots(t)
		n := &sources[1].Notices[1]
		n.At, n.Contract = hour(c.notice), &purchases.PublicContract{
			Number: c.stated,
			Title:  "照护",
			Signed: care(t).Signed,
			Term:   care(t).Term,
		}

		all, err := Releases(publication, sources)
		require.NoError(t, err)
		first := slices.IndexFunc(all.Releases, func(r ocdsRelease) bool { return len(r.Contracts) > 0 })
		require.Equal(t, n.ID, all.Releases[first].ID, c.name)
		require.Equal(t, []string{"contract"}, all.Releases[first].Tag, c.name)
		require.Equal(t, ocdsValueOfFen(912_000_00), all.Releases[first].Contracts[0].Value, c.name)

		// the last two are of the other lot's second round
		for _, r := range all.Releases[first+1 : len(all.Releases)-2] {
			require.Equal(t, c.id, r.Contracts[0].ID, c.name)
			require.NotContains(t, r.Tag, "contract", c.name)
		}
		own, err := LatestRelease(publication, sources, sources[1].Books[1])
		require.NoError(t, err)
		require.Equal(t, registered, own.Releases[0].Contracts[0].ID, c.name)
	}
}

func TestReleaseOfAGrant(t *testing.T) {
	t.Parallel()
	terms, p := care(t), &play{t, &Book{}, day(t, "2027-12-01")}
	terms.Channel = rules.Grant
	terms.Bonds = nil
	terms.Milestones[0].Advance = true
	latest := func() ocdsRelease {
		r, err := LatestRelease(publication, nil, StoredBook{"c", p.book})
		require.NoError(t, err)
		return r.Releases[0]
	}
	status := func(i int) string { return latest().Contracts[0].Implementation.Milestones[i].Status }
	p.does(Entry{Agreed: &terms})
	require.Equal(t, "scheduled", status(0), "the advance is not paid")
	p.does(paid(t, 1, 456_000_00, "P1"))
	require.Equal(t, "met", status(0))
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Reduced, Fen: new(int64(0)), Why: "没有做"}))
	require.Equal(t, "notMet", status(1))
	p.does(Entry{Settlement: &Settlement{Spent: 400_000_00, Day: p.today, Text: "已核对", PayBy: p.today}})
	p.does(Entry{Return: &Return{Fen: 56_000_00, Day: p.today, Voucher: "T1"}})
	back := latest().Contracts[0].Implementation.Transactions[1]
	require.Equal(t, terms.Provider.Code, back.Payer.ID)
	require.Equal(t, "XW-01", back.Payee.ID)
	require.Equal(t, ocdsValueOfFen(56_000_00), back.Value)

	p = started(t)
	p.does(Entry{Void: &Void{Why: "登记有误"}})
	require.Equal(t, "withdrawn", latest().Tender.Status)
	require.Empty(t, latest().Contracts)
}

func TestEachBookBelongsToTheAwardOfItsTime(t *testing.T) {
	t.Parallel()
	notices := []notice{invitation(), awardOf("A", 0), contractNotice("A"), awardOf("B", 0), contractNotice("B")}
	for i := range notices {
		notices[i].ID = fmt.Sprint("n", i)
		notices[i].At = hour(10 * i)
		notices[i].Process = "P"
	}
	notices[3].Tenderers = []purchases.ConsortiumMember{{Name: "示例-邻里"}}
	first := stored("b1", started(t).after(firstHalf(t)).book, 21)
	second := stored("b2", registered(t, func(c *Terms) { c.Number = "HT-2" }).after(firstHalf(t)).book, 31)
	sources := []Source{{
		Notices:  notices,
		Books:    []StoredBook{second, first},
		Renewals: []notice{{ID: "r", At: hour(50), Process: "R"}},
	}}
	all, err := Releases(withPages, sources)
	require.NoError(t, err)
	require.Equal(t, []string{
		"n0 tender", "n1 award", "n2 contract", "b1-1 contractUpdate", "b1-2 implementation", "n3 award", "n4 contract",
		"b2-2 contractUpdate", "r contractUpdate",
	}, slicex.Map(all.Releases, func(r ocdsRelease) string { return r.ID + " " + r.Tag[0] }))
	signed := all.Releases[8].Contracts
	require.Equal(t, []string{"HT-1", "合同编号：HT-2026-08", "HT-2", ""}, []string{
		signed[0].ID,
		signed[0].Description,
		signed[1].ID,
		signed[1].Description,
	})
	require.Equal(t, []ocdsRelated{{"R", []string{"renewalProcess"}, "ocid", "ocds-213czf-R"}}, signed[1].Related)

	own, err := LatestRelease(withPages, sources, second)
	require.NoError(t, err)
	r := own.Releases[0]
	require.Equal(t, []string{"HT-2", "B"}, []string{r.Contracts[0].ID, r.Awards[0].ID}, "its own contract comes first")
	require.Equal(t, []string{"CN-GONGZHI-UNIT", "CN-USCI", "CN-GONGZHI-NAME"},
		slicex.Map(r.Parties, func(p ocdsParty) string { return p.Identifier.Scheme }))
}

func TestALaterNoticeLeavesThePublishedLots(t *testing.T) {
	t.Parallel()
	for _, step := range []purchases.Step{purchases.Amended, purchases.Failed} {
		all, err := Releases(withPages, []Source{
			{Notices: []notice{invitation(purchases.InvitedLot{Budget: 100}), {Step: step, Lot: 1, Budget: 1}}},
		})
		require.NoError(t, err)
		require.Equal(t, []ocdsLot{
			{ID: "1", Status: "active", Value: ocdsValueOfFen(100)},
		}, all.Releases[0].Tender.Lots)
	}
}

func TestUnderWhichNoticeABookIsPublished(t *testing.T) {
	t.Parallel()
	book := stored("b1", started(t).book, 1).Book
	laterAward := awardOf("a1", 0)
	laterAward.At = hour(2)
	for name, test := range map[string]struct {
		notices        []notice
		preview, found bool
	}{
		"an invitation alone":                 {notices: []notice{invitation()}},
		"a preview without an award":          {notices: []notice{invitation()}, preview: true},
		"a preview of an award after it":      {notices: []notice{laterAward}, preview: true, found: true},
		"a contract notice without any award": {notices: []notice{contractNotice("a1")}, found: true},
	} {
		t.Run(name, func(t *testing.T) {
			_, found := Source{Notices: test.notices}.noticeOf(book, test.preview)
			require.Equal(t, test.found, found)
		})
	}
}
