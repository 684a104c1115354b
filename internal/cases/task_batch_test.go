package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhichAnswersOfADesignedProcedureAreGivenInABatch(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		return len(listBatchAnswers(w.Grant, *w.Review())) > 0, nil
	}, func(w *workplace) { w.Grant.Definition = "designed" })
	offers := func(options ...procedure.Option) func(*workplace) {
		for i := range options {
			options[i].Effect = procedure.Forward
		}
		return func(w *workplace) { w.Stage("review").Options, w.Review().Options = options, options }
	}

	rule.gives(true, "a consent")
	rule.gives(false, "a built-in procedure", func(w *workplace) { w.Grant.Definition = "" })
	rule.gives(false, "an objection", func(w *workplace) { w.Grant.Investigations = []string{"review"} })
	rule.gives(false, "a form", func(w *workplace) { w.Stage("review").EditsForm = true })
	rule.gives(false, "a vote", func(w *workplace) { w.Stage("review").Sign = procedure.ByQuorum })
	rule.gives(false, "an added signer", func(w *workplace) { w.Review().Added = "before" })
	rule.gives(false, "a confirmation", func(w *workplace) {
		w.Stage("review").Name, w.Review().Stage = procedure.ConfirmationStage, procedure.ConfirmationStage
	})
	rule.gives(false, "a consent with a paper", offers(procedure.Option{Answer: procedure.Agree, Attachment: true}))
	rule.gives(true, "a payment with a voucher", offers(procedure.Option{Answer: procedure.Paid, Attachment: true}))

	checked := procedure.Option{Answer: procedure.Submit, OffPlatform: true}
	rule.gives(true, "a check that is passed", offers(checked, procedure.Option{Answer: "unfit", Danger: true}))
	rule.gives(false, "work that decides nothing", offers(checked))
}
