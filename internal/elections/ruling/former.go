package ruling

import (
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// redraftFormerDecision redrafts a decision that an earlier release recorded without the inputs of its wording. Only an
// annulment can be worded again, and the right of appeal is taken from the published text.
func (f Facts) redraftFormerDecision(notice procedure.Posted) procedure.Posted {
	drafted := procedure.Posted{Title: notice.Title, Text: f.receiptSentence()}
	if f.Scope == "" {
		return drafted
	}
	decision := f.decisionSentence(f.Outcome(f.Level().Annul.Name, procedure.Submit))
	if _, rightOfAppeal, has := strings.Cut(notice.Text, "\n"); has {
		decision += "\n" + rightOfAppeal
	}
	drafted.Text += decision
	return drafted.WithFacts(elections.ComplaintDecision{Election: f.Name, Decision: decision})
}
