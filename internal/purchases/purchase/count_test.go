package purchase

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// withTwoSealed is a tender at its opening, with two withheld online offers.
func withTwoSealed(t *testing.T, bidders ...Bidder) *trial {
	t.Helper()
	r := reported(t, rules.Tender)
	r.Bidders = bidders
	r.c.Offered = []purchases.OpenedOffer{
		{Name: "甲", Code: codeA, Withheld: true},
		{Name: "乙", Code: codeB, Withheld: true},
	}
	return r
}

func TestTooFewBiddersAreRecordedWithoutPricesOrVerdicts(t *testing.T) {
	t.Parallel()
	r := withTwoSealed(t, Bidder{Name: "甲", Price: 1_00, Passed: true}, Bidder{Name: "乙"})
	r.passes(Open)
	r.finds(Open, procedure.Warn, codeUnopened, "不得开标")
	require.Equal(t, []Bidder{{Name: "甲"}, {Name: "乙"}}, Check(r.Form, Open, r.c).Derived["bidders"])

	r.c.Offered[0].Withheld, r.c.Offered[1].Withheld = false, false
	r.finds(Open, procedure.Block, "purchase.bidder_left_out", "已开启")
}

func TestAThirdRowGivesNoSealedPriceAway(t *testing.T) {
	t.Parallel()
	paper := Bidder{Name: "丙", Price: 2_00, Passed: true}
	r := withTwoSealed(t, Bidder{Name: "甲", Price: 1_00, Passed: true}, Bidder{Name: "乙", Passed: true}, paper)
	r.passes(Open)
	r.finds(Open, procedure.Warn, codeUnopened, Count.Title)
	require.Equal(t, []Bidder{
		{Name: "甲", Passed: true},
		{Name: "乙", Passed: true},
		paper,
	}, Check(r.Form, Open, r.c).Derived["bidders"])
}

func TestNobodyIsCountedTwice(t *testing.T) {
	t.Parallel()
	r := withTwoSealed(t)
	for _, twice := range [][]string{{"甲"}, {"丙", "丙"}} {
		r.OnPaper = twice
		r.finds(Count.Name, procedure.Block, "purchase.name", "仅计一次")
	}
	r.OnPaper = []string{"丙"}
	r.passes(Count.Name)
}

func TestAnEmptyRowIsNoOffer(t *testing.T) {
	t.Parallel()
	r := withTwoSealed(t)
	r.OnPaper = []string{" "}
	r.finds(Count.Name, procedure.Block, "purchase.name", "")
}

func TestACountThatOpensTheOffersAsksFirst(t *testing.T) {
	t.Parallel()
	r := withTwoSealed(t, Bidder{Name: "甲"}, Bidder{Name: "乙"})
	r.OnPaper = []string{"丙"}
	r.doubts(Count.Name, "purchase.count_opens")
	r.c.Offered = r.c.Offered[:1]
	require.Empty(t, Check(r.Form, Count.Name, r.c).Findings, "two are too few, so nothing is opened")
}

func TestANewRoundProposesItsOwnDaysAndBidders(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Tender)
	r.Bidders = []Bidder{
		{Name: "甲", Code: codeA, Price: 3_00, Passed: true},
		{Name: "乙", Code: codeB, Price: 4_00, Passed: true},
		{Name: "丙", Price: 5_00, Passed: true},
	}
	r.c.Stored = r.Form
	r.c.Today = r.Open.AddDays(7)
	r.c.Days = nil
	again := Check(r.Form, Again.Name, r.c)
	require.Equal(t, r.c.Today, again.Proposed["start"])
	r.finds(Again.Name, procedure.Block, "purchase.start", "不得早于上一次采购")

	invitation := Check(r.Form, Start, r.c)
	require.Contains(t, invitation.Proposed, "open")
	require.Subset(t, invitation.Derived, map[string]any{
		"bidders":     nil,
		"offers":      nil,
		"sheets":      nil,
		"signs":       nil,
		"final_paper": nil,
	})

	// The invitation of a running case has cleared nothing.
	r.c.Offered = []purchases.OpenedOffer{{Name: "甲", Code: codeA, Fen: 2_00}}
	opening := Check(r.Form, Open, r.c)
	require.Equal(t, []Bidder{{Name: "甲", Code: codeA, Price: 2_00}}, opening.Proposed["bidders"])
	require.Subset(t, opening.Derived, map[string]any{"offers": nil, "sheets": nil, "signs": nil})
	r.finds(Open, procedure.Warn, "purchase.bidder_kept", "第 2 项")
}

func momentWith(t *testing.T, f Form) *procedure.Moment {
	t.Helper()
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	return &procedure.Moment{Form: raw}
}

func TestOnlyTheRecordLowersTheOffersNeeded(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		stage string
		form  Form
		least int
	}{
		"one on paper":                {Count.Name, Form{OnPaper: []string{"丙"}}, 2},
		"two bidders":                 {Open, Form{Bidders: make([]Bidder, 2)}, 3},
		"three bidders":               {Open, Form{Bidders: make([]Bidder, 3)}, 0},
		"opened by a former release ": {Open, Form{Bidders: []Bidder{{Price: 1}}}, 0},
		"passed in a former release":  {Open, Form{Bidders: []Bidder{{Passed: true}}}, 0},
		"failed in a former release":  {Open, Form{Bidders: []Bidder{{Why: "没有资质"}}}, 0},
	} {
		tc.form.Channel = rules.Tender
		s := State{Rounds: make([]Round, 1), Tenders: []purchases.TenderRound{{Opened: true}}}
		require.NoError(t, s.countOffers(Invitation.Name, *momentWith(t, tc.form)))
		require.NoError(t, s.countOffers(tc.stage, *momentWith(t, tc.form)))
		require.Equal(t, tc.least, s.Tenders[0].Least, name)
	}
}

func TestOnlyTheTwoLeftOfATenderSufficeForANegotiation(t *testing.T) {
	t.Parallel()
	a := Bidder{Name: "甲", Passed: true}
	b := Bidder{Name: "乙", Passed: true}
	c := Bidder{Name: "丙", Passed: true}
	const approval = "云财采〔2026〕8号"
	for name, tc := range map[string]struct {
		channel  rules.Channel
		bidders  []Bidder
		offers   []Offer
		approval string
		suffice  bool
	}{
		"two have bid": {
			channel:  rules.Tender,
			bidders:  []Bidder{{Name: "甲"}, {Name: "乙"}},
			approval: approval,
			suffice:  true,
		},
		"two have qualified": {
			channel:  rules.Tender,
			bidders:  []Bidder{a, b, {Name: "丙"}},
			approval: approval,
			suffice:  true,
		},
		"two were valid": {
			channel:  rules.Tender,
			bidders:  []Bidder{a, b, c},
			offers:   []Offer{{Name: "甲"}, {Name: "乙"}, {Name: "丙", Void: true}},
			approval: approval,
			suffice:  true,
		},
		"not approved":    {channel: rules.Tender, bidders: []Bidder{a, b}, approval: "无"},
		"two others":      {channel: rules.Tender, bidders: []Bidder{a, c}, approval: approval},
		"one has bid":     {channel: rules.Tender, bidders: []Bidder{a}, approval: approval},
		"three were left": {channel: rules.Tender, bidders: []Bidder{a, b, c}, approval: approval},
		"no tender":       {channel: rules.Negotiation, bidders: []Bidder{a, b}, approval: approval},
	} {
		failed := Round{
			Opening: momentWith(t, Form{Channel: tc.channel, Bidders: tc.bidders, Report: Report{Offers: tc.offers}}),
		}
		if tc.offers != nil {
			failed.Evaluation = failed.Opening
		}
		r := reported(t, rules.Negotiation)
		r.Approval = tc.approval
		r.Bidders = []Bidder{a, b}
		r.c.Rounds = []Round{failed, {}}
		r.LeftOver = Check(r.Form, Open, r.c).Derived["left_over"] == true
		facts, err := r.Facts(rules.District{}, "")
		require.NoError(t, err)
		require.Equal(t, tc.suffice, facts.Enough, name)
	}
}

func TestOnlyWhatTheOpeningRemovesMayBeSentAgain(t *testing.T) {
	t.Parallel()
	typed := Bidder{Name: "甲", Price: 1_00, Passed: true}
	for name, tc := range map[string]struct {
		kept    Bidder
		ignored bool
	}{
		"unopened":        {Bidder{Name: "甲"}, true},
		"sealed price":    {Bidder{Name: "甲", Passed: true}, true},
		"another price":   {Bidder{Name: "甲", Price: 2_00, Passed: true}, false},
		"another verdict": {Bidder{Name: "甲", Why: "没有资质"}, false},
		"another bidder":  {Bidder{Name: "乙"}, false},
	} {
		stored := momentWith(t, Form{Bidders: []Bidder{tc.kept}}).Form
		sent := momentWith(t, Form{Bidders: []Bidder{typed}}).Form
		require.Equal(t, tc.ignored,
			IsResent(procedure.Finding{Code: "form.fixed", Field: "bidders"}, nil, stored, sent), name)
		require.False(t, IsResent(procedure.Finding{Code: "form.fixed", Field: "budget"}, nil, stored, sent), name)
	}
}

func TestOnlyWhatANewRoundHasClearedMayBeSentAgain(t *testing.T) {
	t.Parallel()
	stored := json.RawMessage(`{"final_at":"10:00"}`)
	isIgnored := func(code, field, reached string) bool {
		return IsResent(procedure.Finding{Code: code, Field: field}, []string{reached}, stored, stored)
	}
	for _, field := range []string{"bidders", "final_day", "final_round", "offers", "judges", "sheets", "meeting"} {
		require.True(t, isIgnored("form.fixed", field, Again.Name), field)
		require.False(t, isIgnored("form.fixed", field, Open), "%s in the first round", field)
	}
	require.True(t, isIgnored("form.fixed", "on_paper", Count.Name), "the opening clears the count")
	require.False(t, isIgnored("form.fixed", "final_at", Again.Name), "this round has recorded it")
	require.False(t, isIgnored("form.fixed", "urgent", Again.Name), "no round clears it")
	require.False(t, isIgnored("form.money_range", "offers", Again.Name))
}

func TestOnlyACorrectionThatGoesBackOpensTheOffers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		field    string
		goesBack bool
		least    int
	}{{"bidders", false, 3}, {"bidders", true, 0}, {"budget", true, 3}} {
		var made procedure.Corrected
		made.Fields, made.GoesBack = []string{c.field}, c.goesBack
		data, err := json.Marshal(made)
		require.NoError(t, err)
		m := momentWith(t, Form{Channel: rules.Tender, Bidders: make([]Bidder, 3)})
		m.Type, m.Data = procedure.CaseCorrected, data
		s := State{Rounds: make([]Round, 1), Tenders: []purchases.TenderRound{{Opened: true, Least: 3}}}
		require.NoError(t, s.apply(*m, made))
		require.Equal(t, c.least, s.Tenders[0].Least, "%+v", c)
	}
}
