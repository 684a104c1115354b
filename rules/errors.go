package rules

import "fmt"

// Codes of the errors of this package. They are stable.
const (
	CodePackUnknown    = "rules.unknown_pack"
	CodePackInvalid    = "rules.invalid_pack"
	CodeFigureUnknown  = "rules.unknown_figure"
	CodeFigureFixed    = "rules.fixed_figure"
	CodeFigureValue    = "rules.invalid_value"
	CodeFigureConflict = "rules.conflicting_figures"
	CodePackVersion    = "rules.other_version"
	CodeOverrideReason = "rules.override_without_reason"
	CodeListUnknown    = "rules.unknown_list"
	CodeListInvalid    = "rules.invalid_list"
)

// Codes of the errors of a consent vote: its roll, its rule and its totals.
const (
	CodeRollEmpty         = "rules.empty_roll"
	CodeRollOptions       = "rules.invalid_roll_options"
	CodeUnitCode          = "rules.invalid_unit_code"
	CodeUnitTwice         = "rules.duplicate_unit"
	CodeUnitArea          = "rules.invalid_unit_area"
	CodeUnitOwner         = "rules.unit_without_owner"
	CodeUnitUse           = "rules.invalid_unit_use"
	CodeAreaOverflow      = "rules.area_overflow"
	CodeConsentRule       = "rules.unknown_consent_rule"
	CodeConsentCounting   = "rules.counting_not_admitted"
	CodeConsentSilent     = "rules.unknown_silent_mode"
	CodeConsentQuorum     = "rules.quorum_not_optional"
	CodeConsentImpossible = "rules.impossible_totals"
	CodePetition          = "rules.impossible_petition"
)

// Codes of the errors of an election, of its count sheets and of its re-votes.
const (
	CodeElection      = "rules.invalid_election"
	CodeSheetNumber   = "rules.invalid_count"             // a number below 0 or beyond any community
	CodeSheetOffices  = "rules.wrong_offices"             // not the offices of this ballot
	CodeSheetNames    = "rules.invalid_names"             // a name is missing or given twice
	CodeSheetIssued   = "rules.more_issued_than_voters"   // 发出的选票多于有选举权的人
	CodeSheetReturned = "rules.more_returned_than_issued" // 收回的选票多于发出的选票
	CodeSheetParts    = "rules.more_void_than_returned"   // 无效票、弃权票多于收回的选票
	CodeSheetVotes    = "rules.more_votes_than_ballots"   // 一人的票多于选票
	CodeSheetMarks    = "rules.more_marks_than_seats"     // 所选人次多于选票允许的
	CodeRevote        = "rules.revote_not_due"
)

// Codes of the errors of a purchase (政府购买服务).
const (
	CodeMoney           = "rules.invalid_money"
	CodePurchaseDay     = "rules.invalid_day"
	CodePurchaseLimits  = "rules.no_purchase_limits"
	CodePurchaseKind    = "rules.not_a_service"
	CodePurchaseItem    = "rules.no_purchase_item"
	CodePurchaseSplit   = "rules.purchase_split"       // 化整为零
	CodePurchaseChannel = "rules.channel_not_admitted" // 采购方式不符合规定
	CodeReserve         = "rules.reserve_too_small"    // 预留给中小企业的份额不足
	CodeSuppliers       = "rules.too_few_suppliers"
	CodeScoring         = "rules.invalid_scoring" // weights, deduction or raised rates that no document may have
	CodeScoreSheet      = "rules.invalid_score_sheet"
	CodeOffer           = "rules.invalid_offer"
	CodeLowReview       = "rules.low_offer_not_heard" // 异常低价审查未完成
	CodeCommittee       = "rules.invalid_committee"
	CodeConflict        = "rules.conflict_of_interest" // 应当回避
	CodeBond            = "rules.bond_too_high"
	CodeSupplement      = "rules.supplement_too_high"
	CodeTerm            = "rules.term_too_long"
)

// Error is this package's validation error: a stable code and a Chinese message.
type Error struct {
	Code string `json:"code"`
	Text string `json:"text"`
}

// Error returns the Chinese sentence.
func (e *Error) Error() string { return e.Text }

// ErrorCode returns the stable code, for callers that know only the interface.
func (e *Error) ErrorCode() string { return e.Code }

// Is reports whether target is an Error with the same code.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Code == e.Code
}

func newError(code, format string, args ...any) error {
	return &Error{Code: code, Text: fmt.Sprintf(format, args...)}
}
