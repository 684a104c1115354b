package remedy

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// All stages of a remedy deal with the supplier's letter, so their tasks show the same fields.
var (
	inquiryFields   = []string{"purchase", "by", "received", "points"}
	challengeFields = []string{"purchase", "by", "received", "posted", "about", "points"}
	complaintFields = []string{"purchase", "challenge", "by", "received", "posted", "points"}
)

// brief leads from a task to the purchase that its letter is about, and says why a challenge (质疑) is dismissed. For
// a complaint (投诉) it shows the challenge that came before: what was challenged, the buyer's answer, and whether the
// complaint is in time.
func (i intake) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, err error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == "" {
		return b, err
	}

	b.AddLink("查看采购 "+f.Purchase, "/cases/%s", f.Purchase)
	if in.Stage == Dismissal.Name {
		s, err := Fold(in.Events)
		b.Headline = s.filedFacts().DescribeDismissal()
		return b, err
	}
	if f.Challenge == "" {
		return b, nil
	}

	filed, err := i.Filed(ctx, f.Challenge)
	if err != nil || filed == nil || filed.Kind != purchase.Challenge {
		return b, err
	}
	challenge, err := Parse(filed.Form)
	if err != nil || challenge.Purchase != f.Purchase {
		return b, err
	}

	s, err := procedure.ReadState(ctx, i, f.Challenge, Fold)
	if err != nil {
		return b, err
	}
	pack, cal, err := procedure.LoadLaw(ctx, i, s.Pinned, purchase.PackID)
	if err != nil {
		return b, err
	}

	b.Headline = "此前的质疑：" + challenge.Received.Long() + "收到"
	b.Note = fmt.Sprintf("%s：%s\n%s", challenge.About.Title(), challenge.Points, s.describeRuling())
	answerBy, complainBy := complaintPeriod(challenge.Received, pack, cal)

	period := fmt.Sprintf("质疑的答复期截至%s，投诉最迟须在%s提起", answerBy.Long(), complainBy.Long())
	if f.raisedOn().After(complainBy) {
		b.Findings.Warn(purchases.CodeLetterLate, "received", "投诉已过期限：%s", period)
	} else {
		b.Findings.Fine("remedy.in_time", "received", "投诉未超过期限：%s", period)
	}

	return b, nil
}

// describeRuling returns the answer to a challenge with its day and its reasons, or says that there is none.
func (s State) describeRuling() string {
	if s.Ruling == nil {
		return "质疑尚未答复。"
	}
	return strings.TrimSpace(calendar.DateOf(s.Ruling.At).Long() + "答复：" + s.replyText(s.Ruling.Answer) + s.Reasons)
}
