package admission

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/rules/identity"
)

// A department may apply again for rejected work. This file recognises that a new application repeats a rejected one,
// and tells the reviewers.

// Rejected is an application that the joint meeting has rejected.
type Rejected struct {
	Number     string
	Department string // the department's name
	Own        bool   // the applicant's unit filed it
	Form       Form
}

// These limits are product defaults, not legal rules.
const (
	// sameSeason is how many months apart two start dates may be for the work to count as the same. Work of the same
	// name in another year is different work.
	sameSeason = 6
	// namedRejections bounds the rejected applications that a check names, and reasonLength the characters that it
	// quotes of a reason.
	namedRejections = 3
	reasonLength    = 120
)

// findRepeatedRejection returns the number of a rejected application that f repeats, or "". Both must have the same
// unit and title, a common community, overlapping periods or starts within sameSeason months, and the same content
// unless f has new facts.
func (f Form) findRepeatedRejection(c Context) string {
	for _, r := range c.Rejected {
		o := r.Form
		near := f.overlapsInTime(o) ||
			(f.Start.Before(o.Start.AddMonths(sameSeason)) && o.Start.Before(f.Start.AddMonths(sameSeason)))
		again := identity.SameReference(f.Content, o.Content) || strings.TrimSpace(f.NewFacts) != ""
		if r.Own && identity.SameReference(f.Title, o.Title) && f.sharesCommunity(o) && near && again {
			return r.Number
		}
	}
	return ""
}

// deriveReapplication returns the number of the rejected application that a new form counts as repeating, or "". A
// rejection no longer counts once a later application of the unit for the same work has been admitted.
func (i intake) deriveReapplication(ctx context.Context, f Form, who procedure.Filer, c Context) (string, error) {
	number := f.findRepeatedRejection(c)
	if number == "" {
		return "", nil
	}

	all, err := i.Concerning(ctx, who.Actor.Unit, Kind)
	if err != nil {
		return "", err
	}

	admitted := []procedure.CaseState{procedure.Executing, procedure.Completed, procedure.Revoked}
	for _, later := range slices.Backward(all) {
		if later.Number == number {
			break
		}
		if later.Unit != who.Actor.Unit || !slices.Contains(admitted, later.State) {
			continue
		}
		form, err := Parse(later.Form)
		if err == nil && (form.Reapplies == number || identity.SameReference(f.Title, form.Title)) {
			return "", nil
		}
	}

	return number, nil
}

// checkReapplication warns of similar rejected applications. It also warns of a reapplication, and says if that exceeds
// the usual number or states no new facts. It blocks one that names no case of the unit.
func (ch *checker) checkReapplication(f Form, c Context) {
	named := 0
	for _, r := range c.Rejected {
		if r.Number != f.Reapplies && named < namedRejections && (r.Own || f.sharesCommunity(r.Form)) {
			named++
			ch.Warn("admission.rejected_alike", "title",
				"%s曾申请类似事项（%s），联席会议决定不予准入。请核对是否为同一事项", r.Department, r.Number)
		}
	}

	if f.Reapplies == "" {
		return
	}
	switch e, known := c.Earlier[f.Reapplies]; {
	case !known:
		ch.Block("admission.reapplies_unknown", "reapplies", "未找到本单位的办件 %s", f.Reapplies)
	case e.State != procedure.Rejected:
		ch.Warn("admission.reapplies_state", "reapplies", "办件 %s 的办理结果并非「未通过」，请核对编号", f.Reapplies)
	default:
		ch.warnOfReapplication(f, e, c)
	}
}

// warnOfReapplication warns that a form repeats the rejected application e.
func (ch *checker) warnOfReapplication(f Form, e Earlier, c Context) {
	ch.Warn("admission.reapplies", "reapplies", "该事项曾提出申请（%s），联席会议不予准入。本办件为再次申请", f.Reapplies)
	if int64(e.Reapplied) >= c.Figures[Reapplications] {
		ch.Warn("admission.reapplies_again", "reapplies", "本次为该事项的第 %d 次申请，未通过的事项一般只再申请 %d 次%s",
			e.Reapplied+2, c.Figures[Reapplications], c.Sources.Note(Reapplications))
	}
	if strings.TrimSpace(f.NewFacts) == "" {
		ch.Warn("admission.new_facts", "new_facts", "再次申请未写明新的事实")
	}

	// The reason is no warning, because warnings are also shown to people who may not open the earlier case.
	if e.Reason != "" {
		ch.Findings = append(ch.Findings, procedure.Finding{
			Level:   procedure.Fine,
			Neutral: true,
			Code:    "admission.rejection_reason",
			Field:   "reapplies",
			Message: "上次不予准入的理由：" + e.Reason,
		})
	}
}

// findRejected returns up to 2*maxAlike rejected applications of the district with a title like f's, newest first.
func (i intake) findRejected(ctx context.Context, f Form, who procedure.Filer) ([]Rejected, error) {
	var out []Rejected
	match := func(title string) bool {
		return identity.SameReference(f.Title, title) || (len(out) < maxAlike && f.hasSimilarTitle(title))
	}
	for a, err := range i.RejectedTitled(ctx, who.District, Kind, match) {
		if err != nil {
			return nil, err
		}
		if form, err := Parse(a.Form); err == nil {
			out = append(out, Rejected{
				Number:     a.Number,
				Department: a.UnitName,
				Own:        a.Unit == who.Actor.Unit,
				Form:       form,
			})
		}
		if len(out) == 2*maxAlike {
			break
		}
	}

	return out, nil
}

// claimAndLoadReappliedCase takes an optimistic lock on the unit that filed named, and returns that case's state and
// reason for rejection. Reapplied counts the other reapplications since the first application.
func (i intake) claimAndLoadReappliedCase(
	ctx context.Context, named procedure.Filed, who procedure.Filer,
) (Earlier, error) {
	if err := claims.ClaimUnit(ctx, Kind, named.Unit); err != nil {
		return Earlier{}, err
	}

	_, followers, err := i.firstApplication(ctx, named.Number)
	if err != nil {
		return Earlier{}, err
	}
	if who.Case != "" { // the case itself is one of them
		followers = max(followers-1, 0)
	}

	e := Earlier{State: named.State, Reapplied: followers}
	if named.State != procedure.Rejected {
		return e, nil
	}
	s, err := procedure.ReadState(ctx, i, named.Number, Fold)
	e.Reason = s.rejectionReason()
	return e, err
}

// firstApplication follows a chain of reapplications back, and returns the first case's number and its
// count of reapplications.
func (i intake) firstApplication(ctx context.Context, number string) (first string, followers int, err error) {
	for number != "" {
		filed, err := i.Filed(ctx, number)
		if err != nil || filed == nil {
			return number, 0, err
		}
		first, followers = number, filed.Followers
		form, _ := Parse(filed.Form) // one of another shape ends the chain
		number = form.Reapplies
	}
	return first, followers, nil
}
