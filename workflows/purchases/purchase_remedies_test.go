package purchases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

func remedyFiling(kind procedure.Kind, by procedure.Actor, received string, holds bool) procedure.Filing {
	pack, err := rules.Load(purchase.PackID)
	if err != nil {
		panic(err)
	}

	raw, err := json.Marshal(remedy.Facts{
		Title: "居家养老服务：" +
			map[procedure.Kind]string{
				purchase.Inquiry:   "采购询问",
				purchase.Challenge: "采购质疑",
				purchase.Complaint: "采购投诉",
			}[kind],
		Buyer:    "XW-01",
		Host:     "梧桐里街道",
		Received: wt.Date(received),
		Holds:    holds,
	})
	if err != nil {
		panic(err)
	}

	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		Parent:    &procedure.Parent{Case: "XW-CG-2026-001"},
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     raw,
		Command:   "start",
	}
}

// remedyScripts are letters of suppliers about the purchase of 居家养老, each registered on the day after it came.
func remedyScripts() []wt.Script {
	office := wt.Street("XW-01")
	of := func(
		name string,
		kind procedure.Kind,
		state procedure.CaseState,
		start string,
		f procedure.Filing,
		scenes ...wt.Scene,
	) wt.Script {
		f.Kind = kind
		return wt.Script{Name: name, Start: start, Filing: f, State: state, Street: "XW-01", Scenes: scenes}
	}

	answered := func(name string, a procedure.Answer, state procedure.CaseState) wt.Script {
		return of(
			"purchase-challenge"+name,
			purchase.Challenge,
			state,
			"2026-11-03 09:00",
			remedyFiling(purchase.Challenge, office, "2026-11-02", true),
			wt.Says("2026-11-11 10:00", "answer", a, streetHead),
		)
	}

	online := func(untimely bool) procedure.Filing {
		f := remedyFiling(purchase.Challenge, purchases.SupplierActor("91350100M000100Y43", "示例-暖阳服务", "XW-01"),
			"2026-11-04", !untimely)
		var facts remedy.Facts
		err := json.Unmarshal(f.Facts, &facts)
		facts.Online, facts.Inadmissible = true, untimely
		if err == nil {
			f.Facts, err = json.Marshal(facts)
		}
		if err != nil {
			panic(err)
		}
		return f
	}

	complaint := func(name string, state procedure.CaseState, scenes ...wt.Scene) wt.Script {
		return of("purchase-complaint"+name, purchase.Complaint, state, "2026-11-18 09:00",
			remedyFiling(purchase.Complaint, purchaseOffice, "2026-11-18", false), scenes...)
	}

	return []wt.Script{
		of(
			"purchase-inquiry",
			purchase.Inquiry,
			procedure.Completed,
			"2026-09-25 09:00",
			remedyFiling(purchase.Inquiry, office, "2026-09-24", false),
			wt.Says("2026-09-28 10:00", "reply", procedure.Submit, office),
		),
		answered("", procedure.Object, procedure.Rejected),
		answered("-harmless", procedure.Keep, procedure.Completed),
		answered("-next", purchase.Next, procedure.Completed),
		answered("-anew", purchase.Anew, procedure.Completed),
		answered("-withdrawn", procedure.Abandon, procedure.Withdrawn),
		answered("-performed", remedy.Compensate, procedure.Completed),
		of("purchase-challenge-online", purchase.Challenge, procedure.Rejected, "2026-11-04 16:00", online(false),
			wt.Says("2026-11-05 10:00", "receipt", procedure.Accept, office),
			wt.Says("2026-11-09 10:00", "answer", procedure.Object, streetHead)),
		of("purchase-challenge-untimely", purchase.Challenge, procedure.Refused, "2026-11-04 16:00", online(true),
			wt.Says("2026-11-05 10:00", "dismissal", procedure.Refuse, office)),
		// Suspended for thirty days: that ends on a Saturday, and the decision comes later.
		complaint("", procedure.Completed,
			wt.Says("2026-11-19 09:00", "admission", remedy.Suspend, purchaseOffice),
			wt.Says("2026-11-30 10:00", "copies", procedure.Submit, purchaseOffice),
			wt.Says("2026-12-07 10:00", "defence", procedure.Submit, office),
			wt.Passes("2026-12-20 01:00"),
			wt.Says("2026-12-30 10:00", "decision", purchase.Anew, purchaseOffice)),
		complaint("-corrected", procedure.Rejected,
			wt.Says("2026-11-19 10:00", "admission", procedure.Supplement, purchaseOffice),
			wt.Says("2026-11-24 10:00", "correction", procedure.Submit, purchaseOffice),
			wt.Says("2026-11-25 10:00", "admission", procedure.Accept, purchaseOffice),
			wt.Says("2026-11-26 10:00", "copies", procedure.Submit, purchaseOffice),
			wt.Passes("2026-12-04 01:00"), // the street has said nothing
			wt.Says("2026-12-07 10:00", "decision", procedure.Object, purchaseOffice)),
		complaint("-refused", procedure.Refused,
			wt.Says("2026-11-23 10:00", "admission", procedure.Refuse, purchaseOffice),
			wt.Says("2026-11-26 10:00", "refusal", procedure.Submit, purchaseOffice)),
		complaint("-elsewhere", procedure.Refused,
			wt.Says("2026-11-25 10:00", "admission", remedy.Elsewhere, purchaseOffice),
			wt.Says("2026-11-30 10:00", "refusal", procedure.Submit, purchaseOffice)),
		complaint("-incomplete", procedure.Refused,
			wt.Says("2026-11-19 10:00", "admission", procedure.Supplement, purchaseOffice),
			wt.Says("2026-12-01 10:00", "correction", procedure.Abandon, purchaseOffice),
			wt.Says("2026-12-02 10:00", "refusal", procedure.Submit, purchaseOffice)),
	}
}

// A remedy tells the purchase that it is there, whether that one stands still, and what its result asks for.
func TestRemedy_TellsThePurchase(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]struct {
		holds []bool
		asks  procedure.Answer
	}{
		"purchase-inquiry":             {[]bool{false}, procedure.NoAnswer},
		"purchase-challenge":           {[]bool{true}, procedure.NoAnswer},
		"purchase-challenge-online":    {[]bool{true}, procedure.NoAnswer},
		"purchase-challenge-untimely":  {nil, procedure.NoAnswer},
		"purchase-challenge-performed": {[]bool{true}, procedure.NoAnswer},
		"purchase-challenge-next":      {[]bool{true}, purchase.Next},
		// suspended, and released after thirty days
		"purchase-complaint": {[]bool{false, true, false}, purchase.Anew},
	} {
		c := family.Perform(t, family.Script(name))
		require.Equal(t, want.holds, c.Linked.Holds, name)
		require.Equal(t, want.asks, c.Linked.Told["case:XW-CG-2026-001"].Outcome.Asks, name)
	}
}

// While a 投诉 suspends the purchase or a 质疑 holds it nobody can sign, and the days that were left for
// signing stay left.
func TestPurchase_Held(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("purchase-held"))
	var days []string
	for _, e := range c.Of(procedure.ClockResumed) {
		days = append(days, wt.Payload[procedure.Clocked](e).Deadline.Day.String())
	}

	require.Equal(t, []string{"2026-11-30", "2026-12-25"}, days,
		"eight days were lost to the first, and 26 to the second")
	held := func(e procedure.Event) bool {
		return e.At.After(wt.At("2026-11-19 10:00")) && e.At.Before(wt.At("2026-12-15 10:00"))
	}
	for _, e := range c.Of(procedure.TaskOpened) {
		require.False(t, held(e), "%s was opened while the purchase was suspended",
			wt.Payload[procedure.Opened](e).Title)
	}
}
