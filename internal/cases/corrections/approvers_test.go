package corrections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhichAnswersFollowAnEntry(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string { return joinTaskIDs(s.tasksAnsweredAfter(s.slip.entry)) }, officeAgreed)
	units := func(entered, answered string) func(*sample) {
		return func(s *sample) { s.slip.entry.Task.Set.Unit, s.task.Set.Unit = entered, answered }
	}
	rule.gives("review", "a later answer")
	rule.gives("decide", "not the entry itself", headAgreed, slipInReview("amount"))
	rule.gives("", "taken back", taskReopened)
	rule.gives("", "an added signer", taskOfSigner)
	rule.gives("", "a system", func(s *sample) { s.task.Holder.Role = procedure.Service })
	rule.gives("", "for another unit", units("a", "b"))
	rule.gives("review", "for the same unit", units("a", "a"))
	rule.gives("review", "the entry is for all units", units("", "b"))
	rule.gives("review", "the answer is for all units", units("a", ""))
}

func TestWhatCountsAsAConsent(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.isConsent(*s.task) }, officeAgreed)
	rule.gives(true, "an agreement")
	rule.gives(false, "a refusal", answerIs(procedure.Object))
	rule.gives(false, "taken back", taskReopened)
	rule.gives(false, "an added signer", taskOfSigner)
	rule.gives(false, "a consultation", func(s *sample) { s.stage.Sign = procedure.Collect })
	rule.gives(false, "the confirmation of a correction", func(s *sample) {
		s.task.Stage = procedure.ConfirmationStage
	})
}

func TestWhoHasOnlyActedOnAnApproversOpinion(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		return s.hasObeyed(*s.other, *s.slip)
	}, officeAgreed, headAgreed, slipInReview(""))
	posts := func(approver, later procedure.Role) func(*sample) {
		return func(s *sample) { s.slip.entry.Task.Holder.Role, s.other.Holder.Role = approver, later }
	}
	paid := func(s *sample) { s.other.Answer = procedure.Paid }
	rule.gives(false, "a higher approver")
	rule.gives(true, "a payer", paid)
	rule.gives(false, "the slip is in a value", paid, slipInReview("amount"))
	rule.gives(false, "the opinion approved nothing", paid, answerIs(procedure.Return), slipInReview(""))
	rule.gives(true, "the head's subordinate", posts(procedure.StreetHead, procedure.StreetOffice))
	rule.gives(false, "another unit's staff", posts(procedure.StreetHead, procedure.StreetOffice), func(s *sample) {
		s.other.Holder.Unit = "elsewhere"
	})
	rule.gives(false, "another leader", posts(procedure.StreetHead, procedure.StreetHead))
	rule.gives(false, "a colleague", posts(procedure.StreetCounsel, procedure.StreetOffice))
	rule.gives(false, "another body of a community", posts(procedure.CommunityDirector, procedure.Witness))
}

func TestWhoHasApprovedAWrongValue(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string {
		approvals, err := s.findApprovals()
		require.NoError(t, err)
		return joinTaskIDs(approvals[0].reviews)
	}, officeAgreed, headAgreed)

	corrects := func(s *sample) { s.by = s.Who.Actor() }
	wrote := func(s *sample) { s.slip.entry.Actor = s.Who.Actor() }
	checked := func(s *sample) { s.stage.Options[0].Answer, s.task.Answer = procedure.Submit, procedure.Submit }
	rule.gives("review decide", "both have agreed")
	rule.gives("decide", "a refusal", answerIs(procedure.Return))
	rule.gives("decide", "a payment", answerIs(procedure.Paid))
	rule.gives("decide", "a review of other fields", func(s *sample) { s.stage.Reviews = []string{"payee"} })
	rule.gives("review", "the head could not read it", func(s *sample) { s.slip.field = "phone" })
	rule.gives("decide", "the corrector's consent to his own value", corrects, wrote)
	rule.gives("review decide", "his consent to another's value", corrects)
	rule.gives("review decide", "a colleague's consent to his value", corrects, wrote, func(s *sample) {
		s.task.ActorUser = "wang"
	})
	rule.gives("decide", "a mere check by his post", corrects, checked)
	rule.gives("review decide", "a mere check by another post", checked)
}

func TestWhichApproversConfirm(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string {
		return joinTaskIDs(s.selectApprovers(s.Loaded.Tasks))
	}, officeAgreed, headAgreed)
	officeChecks := func(s *sample) { s.stage.Reviews = []string{"amount"} }
	headChecks := func(s *sample) { s.Proc.Stages[1].Reviews = []string{"amount"} }
	headOnlySigns := func(s *sample) { s.Proc.Stages[1].Options = s.other.Options[:1] }
	noConsentOfHead := func(s *sample) { s.other.Answer = procedure.Submit }
	rule.gives("decide", "the last consent")
	rule.gives("review", "a later answer is no consent", noConsentOfHead)
	rule.gives("decide", "without any consent, the last check", noConsentOfHead, answerIs(procedure.Submit))
	rule.gives("review decide", "also the last who could refuse", headOnlySigns)
	rule.gives("decide", "nobody could refuse", headOnlySigns, func(s *sample) { s.stage.Options = s.task.Options[:1] })
	rule.gives("review decide", "also who had to check", officeChecks)
	rule.gives("review decide", "every check", officeChecks, headChecks)
	rule.gives("decide", "of a definition, the last check", officeChecks, headChecks, ofDefinition)
	rule.gives("review decide", "a definition's check and consent", officeChecks, ofDefinition)
	rule.gives("decide", "a decision supersedes its preparation", officeChecks, func(s *sample) {
		s.Proc.Stages[1].Decides = true
	})
	require.Empty(t, newSample().selectApprovers(nil))
}

func TestWhoGetsACopyOfACorrection(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) int {
		s.copyToAffected([]approval{{reviews: []record.Task{*s.task}}})
		return len(s.Copies)
	}, officeAgreed)
	payee := func(s *sample) { s.Proc.Payees, s.slip.field = []string{"payee"}, "payee" }
	paid := func(s *sample) { s.other.State, s.other.Answer = record.TaskDone, procedure.Paid }
	rule.gives(1, "the approver")
	rule.gives(0, "he confirms", func(s *sample) { s.Confirmers = []procedure.Confirmer{{Holder: s.task.Holder}} })
	rule.gives(0, "he corrects", func(s *sample) { s.by = s.Who.Actor() })
	rule.gives(0, "he is asked again", func(s *sample) { s.Rework = &procedure.Rework{Stages: []string{"review"}} })
	rule.gives(1, "another is asked again", func(s *sample) {
		s.Rework = &procedure.Rework{Stages: []string{"decide"}}
	})
	rule.gives(2, "also who has paid the wrong payee", payee, paid)
	rule.gives(1, "nothing is paid yet", payee)
	rule.gives(1, "the payee was right", paid)
	rule.gives(1, "the other stage does not pay", payee, headAgreed, func(s *sample) {
		s.Proc.Stages[1].Options = s.other.Options[:1]
	})
}
