package grant

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
)

// This file covers the objections to the proposed list of grants: the check of the stage that handles them, and what
// the notice of the result says about them. Organisations object by letters on the suppliers' pages, or on paper.

var objectionSteps = purchases.ObjectionSteps{
	Notice:  NoticeList,
	Stage:   Objections.Name,
	Upholds: purchase.Hold,
	Field:   "answers",
}

// loadObjected sets c.Objected to the number of letters that wait for the stage Objections.
func (i intake) loadObjected(ctx context.Context, _ Form, number string, c *Context) error {
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return err
	}

	letters, err := i.UnregisteredLetters(ctx, number) // no letter about a call becomes a case
	for _, l := range letters {
		round := s.Objections.Of(l.At)
		cameLater := procedure.IsPast(ctx) && l.At.After(c.Now)
		if round != nil && !round.IsHandled() && !cameLater {
			c.Objected++
		}
	}
	return err
}

// checkObjections asks for an answer if letters have come, and stores their number for the notice.
func (ch *checker) checkObjections() {
	ch.derived = map[string]any{"objected": nil}
	if ch.Objected == 0 {
		return
	}

	ch.derived["objected"] = ch.Objected
	if strings.TrimSpace(ch.form.Answers) == "" {
		ch.Block("grant.unanswered", "answers", "名单公示后收到 %d 件来函，请写明处理结果，供来函单位查看", ch.Objected)
	}
}

// objectionRows returns what the notice of the final list says about the objections to each proposed list.
func (f Form) objectionRows(s State) (rows blocks.Body) {
	for _, round := range s.Objections {
		if round.Upheld {
			rows = blocks.Join(rows, noticeformat.Field("此前的异议和处理", "异议成立，原名单作废，已重新评审并公示。"+round.Answer))
		}
	}

	text := strings.TrimSpace(f.Answers)
	if f.Objected > 0 {
		text = fmt.Sprintf("网上收到询问、异议 %d 件，处理后名单不变。%s", f.Objected, text)
	}
	return blocks.Join(rows, noticeformat.Field("公示期内的异议和处理", text))
}
