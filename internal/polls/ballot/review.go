package ballot

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Review is what the witness, the objectors and the street have said of a count.
type Review struct {
	IsConfirmed bool // the witness agrees with the count
	// Upheld are the objections to the result that were upheld. The witness's disagreement and each voter's denial are
	// among them.
	Upheld []Objection
	Ruling procedure.Answer // the street's last answer; empty: none
}

// LoadUpheldObjections returns the objections to a poll's result that were upheld.
func LoadUpheldObjections(ctx context.Context, r Reader, number string) ([]Objection, error) {
	all, err := r.Objections(ctx, number, "result")
	return slicex.Filter(all, func(o Objection) bool { return o.Upheld }), err
}

// IsDispute reports whether the objection is the witness's disagreement with the count.
func (o Objection) IsDispute() bool { return o.ID == DisputeID }

func (r Review) isDisputedByWitness() bool { return slices.ContainsFunc(r.Upheld, Objection.IsDispute) }

// DescribeObjections says which kinds of objections to the count were upheld, and what the street has ruled. It names
// nobody and quotes nothing, so it can be published with the count. It is empty without such an objection or a count.
func (p Poll) DescribeObjections(review Review) string {
	if p.Result == nil || len(review.Upheld) == 0 {
		return ""
	}

	var found []string
	others := len(review.Upheld)
	if review.isDisputedByWitness() {
		found = append(found, "监票人对计票有异议")
		others--
	}
	if denied := p.Result.Calls.Denied; denied > 0 {
		found = append(found, fmt.Sprintf("%d 名网上投票人否认曾投票", denied))
		others -= denied
	}
	if others > 0 {
		found = append(found, fmt.Sprintf("%d 件对结果的异议经答复成立", others))
	}

	return strings.Join(found, "；") + "。" + p.DescribeRuling(review)
}

// DescribeRuling says what follows from an upheld objection. It is empty if the vote has ended without a ruling.
func (p Poll) DescribeRuling(review Review) string {
	switch {
	case p.State != Final && p.State != Void:
		return "票数不作更改，结果是否有效须由街道决定。"
	case p.State == Final && review.Ruling == procedure.Keep:
		return "街道已决定：结果有效，票数不作更改。"
	case p.State == Void && review.Ruling != procedure.Keep && review.Ruling != "":
		return "街道已决定：表决无效。"
	}
	return ""
}
