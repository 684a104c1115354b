package purchase

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
)

// codeSmallCode is the code of the warning that a supplier who counts as a small firm has no credit code.
const codeSmallCode = "purchase.small_code"

// NoticeWarnings hides the warnings about an incomplete notice from the reviewers, because they cannot complete it.
func NoticeWarnings() hook.WarnedStages {
	return hook.WarnedStages{"purchase.notice_incomplete": nil, "purchase.scoring_default": nil}
}

// warnedStages returns the stages of a purchase that can act on each of its warnings: see hook.Intake.WarnsOnly.
func warnedStages() hook.WarnedStages {
	warned := NoticeWarnings()
	reviews := []procedure.Stage{Need, Funding, Counsel, Review, General, Focused, RenewalFunding}
	warned.Limit(reviews, rules.CodePurchaseSplit, rules.CodePurchaseChannel, "purchase.reserve_excludes",
		"purchase.renewals_sum")

	// The documents can be changed until the opening. After that the head can refuse the award.
	warned.Limit(append(reviews, Change, Award), "purchase.barrier", "purchase.change_mentions")

	// What is in doubt about an offer or a judge is settled when the supplier is chosen.
	warned.Limit(
		[]procedure.Stage{Opening, Evaluation, Award},
		codeSmallCode,
		codeColluded,
		evaluation.CodeSign,
		rules.CodeLowReview,
		"purchase.bidder_kept",
		"purchase.challenged",
		"purchase.declined",
		"purchase.count_opens",
		codeLeftOut,
		"purchase.own_expert",
	)

	warned.Limit([]procedure.Stage{Signature, Acceptance, Payment, FinalAccount},
		"purchase.advance", "purchase.performance_bond", "purchase.rhythm", "purchase.early_part", "purchase.last_part")
	return warned
}
