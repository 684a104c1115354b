package purchase

// afterFailure tells the user what follows if too few suppliers are left after the opening of the offers or their
// evaluation: the purchase ends, and may be started again.
const afterFailure = "下一步：随即发布终止公告，本次采购结束；随后决定是否重新采购。"

// describeNext tells the user what will happen after submitting a stage, if the form's values lead somewhere other
// than the usual next step.
func (ch *checker) describeNext(stage string) string {
	f := ch.form
	lapse := f.findLapse(stage, ch.Stored)

	switch {
	case stage == Opening.Name && f.checkEnoughSuppliers(ch.rule, ch.Pack, f.countQualified()) != nil:
		return afterFailure
	case stage == Evaluation.Name && f.hasFailed(ch.rule, ch.Pack):
		return afterFailure
	case stage == AgencyReport.Name && len(f.Bidders) > 0 && f.hasFailed(ch.rule, ch.Pack):
		return afterFailure
	case stage == Acceptance.Name && CountRefused(f.Checked) > 0:
		return "下一步：整改，再次验收合格后方可支付。"
	case lapse.Funding:
		return "下一步：重新核对预算、重新审查，通过后再发布采购公告。"
	case lapse.Reviews:
		return "下一步：重新审查，通过后再发布采购公告。"
	}
	return ""
}
