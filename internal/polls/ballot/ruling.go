package ballot

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
)

// If an objection to a vote's result is upheld, the organiser cannot make the result final. The street (the
// subdistrict office) must rule on whether it stands or is void.

// The refusals around the street's ruling on an upheld objection to a result.
const (
	CodeUpheld    = "poll.upheld"     // the organiser cannot make a result final against an upheld objection
	CodeNotUpheld = "poll.not_upheld" // there is nothing for the street to decide
)

// IsCountVoid reports whether the poll was counted and then voided, by the street or by the early end of its case. Its
// Result still says what was counted, and decides nothing.
func (p Poll) IsCountVoid() bool { return p.State == Void && p.Result != nil }

// hasUpheldObjection reports whether an objection to the result was upheld. It refuses while one is unanswered.
func hasUpheldObjection(ctx context.Context, r Reader, number string) (bool, error) {
	objections, err := loadAnsweredObjections(ctx, r, number, "result", "结果")
	return slices.ContainsFunc(objections, func(o Objection) bool { return o.Upheld }), err
}

// CheckResultUncontested refuses unless every objection to the result is answered and none is upheld.
func CheckResultUncontested(ctx context.Context, r Reader, number string) error {
	upheld, err := hasUpheldObjection(ctx, r, number)
	if upheld {
		return refuse(procedure.Conflict, CodeUpheld,
			"存在已成立的结果异议，不得自行公布最终结果。请报街道决定结果是否有效")
	}
	return err
}

// CheckObjectionUpheld refuses unless every objection to the result is answered and at least one is upheld.
func CheckObjectionUpheld(ctx context.Context, r Reader, number string) error {
	upheld, err := hasUpheldObjection(ctx, r, number)
	if err == nil && !upheld {
		return refuse(procedure.Conflict, CodeNotUpheld,
			"暂无已成立的异议。计票有误的，请先登记为对结果的异议，并答复为成立")
	}
	return err
}

// DisputeID is the id of the objection that stands for the witness's disagreement with the count.
const DisputeID = "witness"
