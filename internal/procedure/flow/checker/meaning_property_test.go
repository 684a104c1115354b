package checker

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/slicex"
	"gongzhi/test/need"
)

// drafter writes a random definition in which every end fits its answers, and plants faults in it.
type drafter struct {
	*rand.Rand
	d         *flow.Definition
	approvals []string // the stages that consent or refuse
}

// newDrafter returns a drafter with a definition: up to three blocks of approvals, perhaps a display, and a payment.
func newDrafter(seed uint64) *drafter {
	w := &drafter{Rand: rand.New(rand.NewPCG(seed, 0)), d: flowtest.NewApplication()}
	w.d.Order = nil
	for range 1 + w.IntN(3) {
		w.d.Order = append(w.d.Order, w.writeBlock()...)
	}

	if w.IntN(2) == 0 {
		shown := flowtest.NewDisplay("shown")
		if w.IntN(2) == 0 {
			shown.When = []flow.Test{{Of: "minor", Is: []string{flow.Yes}, Not: true}}
		}
		w.d.Order = append(w.d.Order, shown)
	}

	w.d.Order = slices.Concat(
		w.d.Order,
		[]flow.Line{flowtest.NewPayment("pay"), flowtest.NewWork("archive")},
		flowtest.NewApplication().Order[1:],
	)
	if w.IntN(2) == 0 {
		w.d.Line("rejected").End.Letter = &flow.ClosingLetter{}
	}
	return w
}

// writeBlock returns lines of which every case passes at least one approval.
func (w *drafter) writeBlock() []flow.Line {
	switch w.IntN(4) {
	case 0:
		below := w.writeApproval()
		above := w.writeApproval()
		limit := 100 + w.Int64N(500_000)
		below.When, above.When = []flow.Test{
			{Of: "amount", AtLeast: &limit, Not: true},
		}, []flow.Test{{Of: "amount", AtLeast: &limit}}
		return []flow.Line{below, above}
	case 1:
		return []flow.Line{{
			Name: fmt.Sprint("both", len(w.approvals)),
			Side: []flow.Lane{{Do: []flow.Line{w.writeApproval()}}, {Do: []flow.Line{w.writeApproval()}}},
		}}
	case 2:
		return []flow.Line{flowtest.NewWork(fmt.Sprint("check", len(w.approvals))), w.writeApproval()}
	}
	return []flow.Line{w.writeApproval()}
}

// writeApproval returns a stage whose labels say nothing of their meanings.
func (w *drafter) writeApproval() flow.Line {
	l := flowtest.NewApproval(fmt.Sprint("approval", len(w.approvals)))
	w.approvals = append(w.approvals, l.Name)
	l.Ask.Answers[0].Label, l.Ask.Answers[1].Label = "甲", "乙"
	switch w.IntN(4) {
	case 0:
		l.Ask.Supplement = &flow.Supplement{}
	case 1:
		l.Ask.Sign, l.Ask.Who = procedure.All, flow.Who{Role: procedure.DepartmentClerk, At: "district"}
	}
	return l
}

func (w *drafter) pickApproval() *flow.Stage { return w.d.Stage(w.approvals[w.IntN(len(w.approvals))]) }

func TestProperty_EveryPlantedFaultOfMeaningIsRefused(t *testing.T) {
	t.Parallel()
	need.Time(t)
	faults := []struct {
		name, code string
		plant      func(w *drafter)
	}{
		{
			name:  "a refusal goes on",
			code:  "refusal.ignored",
			plant: func(w *drafter) { w.pickApproval().Answers[1].Then = "" },
		},
		{
			name: "a refusal goes on where time can be granted",
			code: "refusal.ignored",
			plant: func(w *drafter) {
				flowtest.Insert(w.d, "pay", flowtest.NewApproval("last"))
				w.d.Stage("last").Answers[1].Then = ""
				flowtest.GrantTime(w.d, "last")
			},
		},
		{
			name: "a refusal jumps ahead",
			code: "refusal.ignored",
			plant: func(w *drafter) {
				w.pickApproval().Answers[1].Then = []string{"pay", "archive", "done"}[w.IntN(3)]
			},
		},
		{
			name: "a refusal leads to work that goes on",
			code: "refusal.ignored",
			plant: func(w *drafter) {
				tell := flowtest.NewWork("tell")
				tell.Ask.Answers[0].Then, w.pickApproval().Answers[1].Then = "done", "tell"
				w.d.Order = append(w.d.Order, tell)
			},
		},
		{
			name: "a return jumps ahead",
			code: "return.ignored",
			plant: func(w *drafter) {
				s := w.pickApproval()
				s.Answers[1].Means, s.Answers[1].Then = flow.MeansReturn, "archive"
			},
		},
		{
			name: "consent leads to the refusal",
			code: "consent.rejected",
			plant: func(w *drafter) {
				flowtest.Insert(w.d, "pay", flowtest.NewApproval("last"))
				w.d.Stage("last").Answers[0].Then = "rejected"
			},
		},
		{
			name: "one amount passes all approvals",
			code: "consent.missing",
			plant: func(w *drafter) {
				gap := 100 + w.Int64N(500_000)
				for _, name := range w.approvals {
					l := w.d.Line(name)
					l.When = append(l.When, flow.Test{
						Of:       "amount",
						MoreThan: &gap,
						Or:       []flow.Test{{Of: "amount", AtLeast: &gap, Not: true}},
					})
				}
			},
		},
		{
			name: "a jump passes all approvals",
			code: "consent.missing",
			plant: func(w *drafter) {
				flowtest.Insert(w.d, w.d.Order[0].Name, flow.Line{
					Name: "jump",
					When: []flow.Test{{Of: "minor", Is: []string{flow.Yes}}},
					Go:   "pay",
				})
			},
		},
		{
			name: "nobody consents",
			code: "consent.missing",
			plant: func(w *drafter) {
				for _, name := range w.approvals {
					w.d.Stage(name).Answers[0].Means = flow.MeansDone
				}
			},
		},
		{
			name:  "the resident consents",
			code:  "consent.own",
			plant: func(w *drafter) { w.pickApproval().Answers[0].Resident = "同意" },
		},
		{
			name:  "a correction follows the payment",
			code:  "pays.twice",
			plant: func(w *drafter) { w.d.Stage("archive").Supplement = &flow.Supplement{} },
		},
		{
			name: "a refusal leads back, and is then passed over",
			code: "refusal.ignored",
			plant: func(w *drafter) {
				last := flowtest.NewApproval("last")
				last.When, last.Ask.Answers[1].Then =
					[]flow.Test{{Of: "last", Is: []string{string(procedure.Object)}, Not: true}}, "again"
				flowtest.Insert(w.d, "pay", flowtest.NewWork("again"))
				flowtest.Insert(w.d, "pay", last)
			},
		},
		{
			name: "a refused change keeps its update",
			code: "change.refused",
			plant: func(w *drafter) {
				approval := flowtest.ApproveChange(flowtest.AddChange(w.d))
				approval.Answers[1].Then = []string{"", "resumed"}[w.IntN(2)]
				w.d.Stage("changed").Answers[0].Means = []flow.Meaning{flow.MeansDone, flow.MeansConsent}[w.IntN(2)]
			},
		},
		{
			name: "an approval gives the reason of a refusal",
			code: "text.refusal",
			plant: func(w *drafter) {
				w.d.Line("done").End.Letter = &flow.ClosingLetter{
					Text: flow.VariableFor([]string{flow.CaseReason, flow.CaseRefuser}[w.IntN(2)]),
				}
			},
		},
		{
			name:  "a return leads before the payment",
			code:  "pays.twice",
			plant: func(w *drafter) { w.d.Stage("archive").Back = []string{"pay"} },
		},
	}

	for seed := range uint64(40) {
		require.Empty(t, Check(newDrafter(seed).d).Flaws, "seed %d", seed)
		for _, fault := range faults {
			w := newDrafter(seed)
			fault.plant(w)
			found := slicex.Map(Check(w.d).Flaws, func(f flow.Flaw) string { return f.Code })
			require.Contains(t, found, fault.code, "seed %d: %s", seed, fault.name)
		}
	}
}
