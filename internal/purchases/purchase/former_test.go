package purchase

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

// Earlier releases accepted forms that lack a detail which a notice or a record must state. These tests show that their
// cases go on in their version, and can be corrected.

// loose returns a tender of version 1 whose stored form lacks every such detail. Its report omits 丙.
func loose(t *testing.T) *trial {
	r := reported(t, rules.Tender)
	r.Version, r.Place = 1, ""
	r.Contact, r.Awardee = Contact{}, Awardee{}
	r.Bidders = append(r.Bidders, Bidder{Name: "戊", Passed: true}, Bidder{Name: "己", Passed: true})
	r.Bidders[3].Why = ""
	r.Offers[2].Name = "戊"
	r.Offers = append(r.Offers, Offer{Name: "己", Price: 940_000_00, Void: true})
	r.Advance = 100_000_00
	r.c.Stored = r.Form
	return r
}

func TestATaskTakesTheDetailsThatItsStoredFormLacks(t *testing.T) {
	t.Parallel()
	for stage, today := range map[string]string{Start: "2026-09-24", Change.Name: "2026-09-24", Result: "2026-10-23"} {
		r := loose(t)
		r.c.Today, r.Open = day(t, today), day(t, "2026-10-20")
		r.finds(stage, procedure.Block, "purchase.notice_incomplete", "须写明")

		whole, sent := homeCare(t), r.Form
		if stage == Result {
			sent.Awardee = whole.Awardee
		} else {
			sent.Contact, sent.Place = whole.Contact, whole.Place
		}
		written, err := Procedure().InVersion(1).Write(stage, encoded(t, r.Form), encoded(t, sent))
		require.NoError(t, err)
		require.Empty(t, written.Refused, stage)

		r.Form, err = Parse(written.Form)
		require.NoError(t, err)
		r.passes(stage)
	}
}

// blocksAfter returns the blocking findings that a correction adds to the recheck of a stage. Only they refuse it.
func blocksAfter(t *testing.T, stage string, correct func(*trial)) procedure.Findings {
	recheck := func(r *trial) procedure.Findings {
		r.c.IsRecheck = true
		return Check(r.Form, stage, r.c).Findings
	}
	corrected := loose(t)
	correct(corrected)

	before := recheck(loose(t))
	return slices.DeleteFunc(recheck(corrected), func(f procedure.Finding) bool {
		return f.Level != procedure.Block || slices.Contains(before, f)
	})
}

func TestAStoredFormThatLacksDetailsCanBeCorrected(t *testing.T) {
	t.Parallel()
	for _, stage := range []string{Start, Open, Reported, Result, Signed} {
		findingtest.Require(t, blocksAfter(t, stage, func(r *trial) {
			r.Title = "居家养老服务"
			r.Bidders[2].Name, r.Bidders[3].Name = "丙公司", "丁公司"
			r.Bidders[5].Name, r.Offers[3].Name = "己公司", "己公司"
		}))
	}
}

func TestAnIncompleteStoredReportKeepsItsRankingAndItsOtherChecks(t *testing.T) {
	t.Parallel()
	require.Equal(t, 3, loose(t).candidates())
	findingtest.Require(t, blocksAfter(t, Reported, func(r *trial) { r.Offers[0].Price = r.Offers[1].Price }),
		"block purchase.tie offers: 甲、乙并列", "block purchase.tie tie_by")
	findingtest.Require(t, blocksAfter(t, Reported, func(r *trial) { r.Offers = r.Offers[:3] }), leftOut+"第 6 家供应商")

	r := loose(t)
	r.c.IsRecheck = true
	r.doubts(Reported, codeLeftOut)
}

func TestAnUnannouncedAdvanceOfVersion1IsOnlyDoubted(t *testing.T) {
	t.Parallel()
	r := atSigning(t, "2026-11-20")
	r.Version, r.Advance = 1, 100_000_00
	r.passes(Signed)
	r.doubts(Signed, "purchase.advance")
}

func TestALotAndARenewalKeepTheVersionOfTheirParent(t *testing.T) {
	t.Parallel()
	for _, version := range []procedure.StepsVersion{0, 3, versions.Latest()} {
		inVersion := func(f *Form) { f.Version = version }
		for key, parent := range map[string]caseLog{
			"lot-1":     courseOf(t, inVersion, divide).invited,
			"renewal-1": courseOf(t, inVersion, renewable).signed,
		} {
			raw, _, err := intakeOf(parent).ChildForm(t.Context(), procedure.Parent{Case: parent.number, Key: key})
			require.NoError(t, err)
			child, err := Parse(raw)
			require.NoError(t, err)
			require.Equal(t, version, child.Version, key)
		}
	}
}
