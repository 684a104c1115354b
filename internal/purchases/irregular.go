package purchases

// A contract is recorded with its true days, even if they broke a rule. These are the codes of the irregular findings
// (procedure.Findings.Irregular) about a signing. The head reviews a contract that has one before any payment, in every
// version of the steps.
const (
	// CodeBegunUnsigned: the service began before its contract was signed.
	CodeBegunUnsigned = "contract.begun_unsigned"
	// CodeSignedUnapproved: the contract was signed before its approval was recorded, or before a display had ended.
	CodeSignedUnapproved = "contract.signed_unapproved"
	// CodeSignedOnHold: the contract was signed while a challenge or a complaint held the purchase.
	CodeSignedOnHold = "contract.signed_on_hold"
)
