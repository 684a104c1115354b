package contracts

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

type notice = purchases.Notice

var withPages = Publication{
	Prefix: "ocds-213czf",
	Unit:   "XW-01",
	Page:   func(number string) string { return "/" + number },
}

// published returns the last release of a process whose notices n1, n2 and so on are an hour apart.
func published(t *testing.T, notices ...notice) ocdsRelease {
	t.Helper()
	for i := range notices {
		n := &notices[i]
		n.ID = fmt.Sprint("n", i+1)
		n.At = hour(i + 1)
		n.Process = "P"
		n.Case = "P"
	}
	all, err := Releases(withPages, []Source{{Notices: notices}})
	require.NoError(t, err)
	return all.Releases[len(all.Releases)-1]
}

func invitation(lots ...purchases.InvitedLot) notice {
	return notice{
		Step:    purchases.Invited,
		Heading: "采购公告",
		Need:    "照护",
		Channel: rules.Talks,
		Budget:  100,
		Closes:  hour(9),
		Lots:    lots,
	}
}

func awardOf(id string, lot int) notice {
	return notice{
		Step:    purchases.Awarded,
		Heading: "结果公告",
		Lot:     lot,
		Awards:  []purchases.PublicAward{{ID: id, Fen: 50, Firms: []purchases.ConsortiumMember{{Name: "示例-暖阳"}}}},
	}
}

func contractNotice(award string) notice {
	return notice{
		Step:     purchases.Contracted,
		Heading:  "合同公告",
		Award:    award,
		Contract: &purchases.PublicContract{Number: "HT-1", Signed: calendar.DateOf(hour(1))},
	}
}

func TestNoticesSetTheStateOfATender(t *testing.T) {
	t.Parallel()
	whole := invitation()
	lots := invitation(purchases.InvitedLot{Budget: 60, Ceiling: 55}, purchases.InvitedLot{Budget: 40})
	hearing := notice{Step: purchases.Planned, Heading: "征求意见"}
	plan := notice{Step: purchases.Planned, Heading: "采购意向", Budget: 1}
	cancelled := func(lot int) notice { return notice{Step: purchases.Cancelled, Lot: lot} }

	amended := func(lot int, repeats bool) notice {
		return notice{
			Step:    purchases.Amended,
			Heading: "更正公告",
			Channel: rules.Talks,
			Budget:  40,
			Ceiling: 30,
			Lot:     lot,
			Repeats: repeats,
		}
	}

	copied := invitation()
	copied.Lot, copied.Repeats = 1, true
	for name, test := range map[string]struct {
		notices    []notice
		tag        string
		status     string // of the tender, and then of its lots
		value      decimal
		documents  string
		amendments int
	}{
		"a hearing": {
			notices:   []notice{hearing},
			tag:       "planning",
			status:    "planning",
			documents: "hearingNotice",
		},
		"a plan": {
			notices:   []notice{hearing, plan},
			tag:       "planningUpdate",
			status:    "planned",
			documents: "hearingNotice plannedProcurementNotice",
		},
		"an invitation": {
			notices:   []notice{whole},
			tag:       "tender",
			status:    "active",
			value:     100,
			documents: "tenderNotice",
		},
		"a correction": {
			notices:    []notice{whole, amended(0, false)},
			tag:        "tenderAmendment",
			status:     "active",
			value:      30,
			documents:  "tenderNotice tenderNotice",
			amendments: 1,
		},
		"a lot's correction": {
			notices:    []notice{lots, amended(2, false)},
			tag:        "tenderAmendment",
			status:     "active active active",
			value:      85,
			documents:  "tenderNotice tenderNotice",
			amendments: 1,
		},
		"a lot's copy of one": {
			notices:   []notice{lots, amended(2, true)},
			tag:       "tenderAmendment",
			status:    "active active active",
			value:     85,
			documents: "tenderNotice",
		},
		"a cancelled lot": {
			notices:   []notice{lots, copied, cancelled(1)},
			tag:       "tenderUpdate",
			status:    "active cancelled active",
			value:     95,
			documents: "tenderNotice",
		},
		"all is cancelled": {
			notices:   []notice{lots, cancelled(0)},
			tag:       "tenderCancellation",
			status:    "cancelled cancelled cancelled",
			value:     95,
			documents: "tenderNotice",
		},
		"the rest is cancelled": {
			notices:   []notice{lots, awardOf("A", 1), cancelled(0)},
			tag:       "tenderCancellation",
			status:    "complete complete cancelled",
			value:     95,
			documents: "tenderNotice",
		},
		"a failure": {
			notices:   []notice{whole, {Step: purchases.Failed, Heading: "终止公告"}},
			tag:       "tenderUpdate",
			status:    "unsuccessful",
			value:     100,
			documents: "tenderNotice cancellationDetails",
		},
	} {
		r := published(t, test.notices...)
		status := r.Tender.Status
		for i, lot := range r.Tender.Lots {
			status += " " + lot.Status
			assert.Equal(t, fmt.Sprint(i+1), lot.ID, name)
		}
		documents := slicex.Map(slices.Concat(r.Planning.Documents, r.Tender.Documents), func(d ocdsDocument) string {
			return d.Type
		})
		assert.Equal(t, []string{test.tag}, r.Tag, name)
		assert.Equal(t, test.status, status, name)
		assert.Equal(t, test.value, r.Tender.Value.Amount, name)
		assert.Equal(t, test.documents, strings.Join(documents, " "), name)
		assert.Len(t, r.Tender.Amendments, test.amendments, name)
	}

	require.Equal(t, ocdsPeriod{releaseTime(hour(1)), releaseTime(hour(9))},
		published(t, whole, amended(0, false)).Tender.Period)
}

func TestAReleaseNamesEachPartyOnce(t *testing.T) {
	t.Parallel()
	invited, awarded := invitation(), awardOf("A", 0)
	invited.Buyer = "街道"
	invited.Agency = "甲"
	invited.Basis = purchases.LowestPrice
	tender := published(t, invited).Tender
	require.Equal(t, []string{"甲", "priceOnly", "照护"}, []string{
		tender.Entity.Name, tender.Criteria, tender.Description,
	})

	awarded.Agency = "乙"
	awarded.Tenderers = []purchases.ConsortiumMember{
		{Name: "示例-暖阳"},
		{Name: "示例-春晖"},
		{Name: "示例-邻里", Code: otherCode},
		{Name: "示例-暖阳"},
	}

	r := published(t, invited, awarded)
	require.Equal(t, 3, r.Tender.TendererCount)
	require.Equal(t, []ocdsParty{
		{ocdsRef{"XW-01", "街道"}, ocdsIdentifier{"CN-GONGZHI-UNIT", "XW-01", "街道"}, []string{"buyer"}},
		{ocdsRef{"A-1", "示例-暖阳"}, ocdsIdentifier{}, []string{"supplier", "tenderer"}},
		{ocdsRef{"n2-t2", "示例-春晖"}, ocdsIdentifier{}, []string{"tenderer"}},
		{ocdsRef{otherCode, "示例-邻里"}, ocdsIdentifier{"CN-USCI", otherCode, "示例-邻里"}, []string{"tenderer"}},
		{ocdsRef{"agency-乙", "乙"}, ocdsIdentifier{}, []string{"procuringEntity"}},
	}, r.Parties)
}

func TestAVoidResultEndsItsAwardAndContract(t *testing.T) {
	t.Parallel()
	r := published(t, invitation(), awardOf("A", 1), contractNotice("A"), awardOf("B", 0), contractNotice("B"),
		notice{Withdrawn: []string{"A"}})
	require.Equal(t, []string{"awardCancellation"}, r.Tag)
	require.Equal(t, ocdsAward{
		ID:        "A",
		Status:    "cancelled",
		Date:      releaseTime(hour(2)),
		Value:     ocdsValueOfFen(50),
		Suppliers: []ocdsRef{{"A-1", "示例-暖阳"}},
		Lots:      []string{"1"},
		Documents: []ocdsDocument{{
			ID:        "n2",
			Type:      "awardNotice",
			Title:     "结果公告",
			URL:       "/P",
			Published: releaseTime(hour(2)),
			Format:    "text/html",
		}},
	}, r.Awards[0])
	require.Equal(t, []string{"HT-1 terminated", "B active"}, slicex.Map(r.Contracts, func(c ocdsContract) string {
		return c.ID + " " + c.Status
	}))
	require.Empty(t, r.Contracts[0].Description)
	require.Zero(t, r.Contracts[0].Period)
}

func TestTheMethodOfAProcess(t *testing.T) {
	t.Parallel()
	for channel, want := range map[rules.Channel][]string{ // with and without a public invitation
		rules.Tender:     {"open", "open"},
		rules.SoleSource: {"direct", "direct"},
		rules.Grant:      {"open", "direct"},
		rules.BelowLimit: {"open", "limited"},
	} {
		assert.Equal(t, want, []string{ocdsMethod(channel, true), ocdsMethod(channel, false)}, channel)
	}
	n := invitation()
	n.Renewal = "可以续签一年"
	require.Equal(t, "照护\n续签：可以续签一年", published(t, n).Tender.Description)
	n.Step = purchases.Contracted
	require.Equal(t, n.Renewal, published(t, n).Tender.Rationale)
}

func TestAPlanIsPublishedWithItsTitleAndNeed(t *testing.T) {
	t.Parallel()
	release := published(t, notice{Step: purchases.Planned, Title: "养老服务", Need: "上门照护"})
	require.Equal(t, "养老服务", release.Tender.Title)
	require.Equal(t, "services", release.Tender.Category)
	require.Equal(t, "上门照护", release.Planning.Rationale)
}

func TestAnAnnouncedContractHasItsNoticeAndEmptyLists(t *testing.T) {
	t.Parallel()
	contract := published(t, invitation(), awardOf("a1", 0), contractNotice("a1")).Contracts[0]
	require.Len(t, contract.Documents, 1)
	require.Equal(t, "合同公告", contract.Documents[0].Title)

	written, err := json.Marshal(contract.Implementation)
	require.NoError(t, err)
	require.JSONEq(t, `{"transactions": [], "milestones": []}`, string(written))
}

func TestWhichNoticesMakeNoRelease(t *testing.T) {
	t.Parallel()
	failure := notice{Step: purchases.Failed}
	for name, test := range map[string]struct {
		notices []notice
		last    string
	}{
		"a contract of an unknown award": {[]notice{invitation(), contractNotice("a1")}, "n1"},
		"a failure that is repeated":     {[]notice{invitation(), failure, failure}, "n2"},
		"a notice without a step":        {[]notice{invitation(), {Buyer: "梧桐里街道办事处"}}, "n1"},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, test.last, published(t, test.notices...).ID)
		})
	}
}

func TestAPackageWithLotsNamesTheirExtension(t *testing.T) {
	t.Parallel()
	all, err := Releases(publication, twoLots(t))
	require.NoError(t, err)
	require.Equal(t, []string{lotsExtension}, all.Extensions)
}

func TestAReleaseDeletesTheNeedThatAnAmendmentHasRemoved(t *testing.T) {
	t.Parallel()
	amended := invitation()
	amended.Step, amended.Need = purchases.Amended, ""

	written, err := json.Marshal(published(t, invitation(), amended))
	require.NoError(t, err)
	require.Contains(t, string(written), `"description":null`)
}

func TestOnlyALeadWithoutACodeGetsThatOfTheBook(t *testing.T) {
	t.Parallel()
	book := started(t).book
	for name, test := range map[string]struct{ announced, published string }{
		"the notice has no code": {"", book.Provider.Code},
		"the notice has a code":  {otherCode, otherCode},
	} {
		t.Run(name, func(t *testing.T) {
			var p process
			firms := []purchases.ConsortiumMember{{Name: "示例-春晖", Code: test.announced}, {Name: "示例-邻里"}}
			won := p.newAward(purchases.PublicAward{ID: "a1", Firms: firms})
			won.book = book
			p.awards = []award{won}

			parties := p.state().Parties
			require.Equal(t, test.published, parties[1].Identifier.ID)
			require.Empty(t, parties[2].Identifier)
		})
	}
}
