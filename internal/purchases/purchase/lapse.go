package purchase

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// Before suppliers are invited, a purchase is reviewed by the finance department, the legal counsel and a review
// group. If the buyer later changes what they approved, their reviews lapse and must be repeated.

// Lapse says which reviews must be repeated because of the last submitted form. The procurement documents must follow
// the requirements that have passed the reviews (政府采购需求管理办法 art. 34).
type Lapse struct {
	Reviews bool `json:"reviews,omitempty"` // the reviews of the counsel and the review group
	Funding bool `json:"funding,omitempty"` // also the finance department's
}

// Stages returns the names of the stages at which the lapsed reviews begin. The review group always
// follows the counsel.
func (l Lapse) Stages() (names []string) {
	if l.Funding {
		names = append(names, Funding.Name)
	}
	if l.Reviews {
		names = append(names, Counsel.Name)
	}
	return names
}

// findLapse compares the form that answers a stage with the stored one. Only the stages after the reviews
// can make them lapse.
func (f Form) findLapse(stage string, stored Form) Lapse {
	if stage != Again.Name && stage != Invitation.Name {
		return Lapse{}
	}
	funding := f.Budget != stored.Budget || oneLine(f.BudgetLine) != oneLine(stored.BudgetLine)
	return Lapse{
		Reviews: funding || !slices.Equal(f.reviewedContent(stored), stored.reviewedContent(f)),
		Funding: funding,
	}
}

// reviewedContent returns what is bought, for whom and from whom, without differences of spacing or of the communities'
// order. Where the scoring rules are reviewed, it includes them and the other terms of the competition. other is the
// form to compare with.
func (f Form) reviewedContent(other Form) []string {
	content := append([]string{oneLine(f.Need), oneLine(f.Qualifications)},
		slices.Sorted(slices.Values(f.Communities))...)
	for _, lot := range f.Lots {
		content = append(content, oneLine(lot.Need))
	}
	if !f.Has(LateScoring) {
		terms := fmt.Sprint(f.Channel, f.Reserve, f.Kept, f.KeptSmall, f.NoConsortia, f.Deposit, f.Renewals,
			f.AnnouncedPayment)
		content = append(content, terms, f.Industry, f.scoringTerms(other))
	}
	return content
}

// loadLapse returns the reviews that lapse if the filer answers with the form f.
func (i intake) loadLapse(ctx context.Context, f Form, who procedure.Filer) (Lapse, error) {
	if who.Case == "" {
		return Lapse{}, nil
	}
	stored, err := purchases.ReadForm[Form](ctx, i, who.Case, Kind)
	if err != nil || stored == nil {
		return Lapse{}, err
	}
	return f.findLapse(who.Stage, *stored), nil
}

// warnOfLapse tells the user that an answer to a stage leads to new reviews.
func (ch *checker) warnOfLapse(stage procedure.Stage) {
	if ch.Case != "" && ch.form.findLapse(stage.Name, ch.Stored).Reviews {
		ch.Warn("purchase.review_again", "need",
			"需求、预算或采购条件与已审查的内容不一致，提交后须重新审查，通过后再发布采购公告（%s第三十四条）",
			lawNeed)
	}
}
