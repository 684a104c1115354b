package purchase

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
)

// This file limits corrections of the published terms (openTerms) after suppliers have been invited. In law such a
// correction modifies the procurement documents (政府采购法实施条例 art. 31), so it must be made early enough before
// the deadline for offers.

// isTakingOffers reports whether an invitation is out, and its offers have not closed.
func isTakingOffers(p procedure.Progress) bool {
	closed := max(purchases.LastEntry(p.History, Opening.Name), purchases.LastEntry(p.History, Again.Name))
	return p.Closing == nil && tenderStart(p) > closed
}

// hasPublishedLots reports whether an invitation binds a purchase that is divided, or one of its lots.
func hasPublishedLots(p procedure.Progress) bool {
	return areTermsPublished(p) && onceForm(func(f Form) bool { return f.IsLot() || len(f.Lots) > 0 })(p)
}

// lastDayToAmend returns the last day on which the documents can change without a later closing; zero if
// the method has none.
func (i intake) lastDayToAmend(ctx context.Context, f Form, h procedure.History) (calendar.Date, error) {
	pack, cal, err := procedure.LoadLaw(ctx, i, h.Pinned, PackID)
	if err != nil || f.Open.IsZero() {
		return calendar.Date{}, err
	}
	plan, err := planning.MakePlan(cal, planning.Draft{
		Channel: f.Channel,
		Start:   f.Start,
		Chosen:  map[string]calendar.Date{Open: f.Open},
	}, pack)
	step, _ := plan.Step("clarify")
	return step.Day, err
}

// refuseLateTerms refuses a correction of openTerms that leaves suppliers less than the legal time. It runs again at
// each confirmation.
func (i intake) refuseLateTerms(ctx context.Context, _ string, p procedure.Progress) error {
	isTerm := func(field string) bool { return slices.Contains(openTerms, field) }
	if !isTakingOffers(p) || !slices.ContainsFunc(jsontree.NewPatch(p.Form, p.Corrected).Members(), isTerm) {
		return nil
	}

	f, err := Parse(p.Form)
	if err != nil {
		return err
	}
	last, err := i.lastDayToAmend(ctx, f, p.History)
	if err != nil || last.IsZero() || !p.Today.After(last) {
		return err
	}

	return procedure.Conflictf("purchase.late_change",
		"距响应截止时间过近，此类更正最迟须在%s公布（%s第三十一条）。请先在「%s」中顺延截止时间，再更正或确认。",
		last.Long(), lawDetail, Change.Title)
}

// warnOfClosing returns the warnings that say by when a correction of the invitation must be confirmed.
func (i intake) warnOfClosing(ctx context.Context, r *Record) ([]procedure.Consequence, error) {
	if !isTakingOffers(procedure.Progress{History: r.State.History}) {
		return nil, nil
	}

	last, err := i.lastDayToAmend(ctx, r.Form, r.State.History)
	soon := "响应将于 " + r.Form.ClosingText() + " 截止。确认人应在截止前办理，以便供应商及时获知更正公告。"
	inTime := soon
	if !last.IsZero() {
		inTime = last.Long() + "当日及之前确认并公布更正的，响应截止时间不变；晚于该日的，须先在「" + Change.Title +
			"」中顺延。"
	}

	return []procedure.Consequence{
		{Trigger: procedure.Trigger{Fields: openTerms}, Warning: inTime},
		{
			Trigger: procedure.Trigger{Fields: []string{"title", "contact", "place", "agency", "deposit_account"}},
			Warning: soon,
		},
	}, err
}
