package admission

// This file serves applications that earlier releases have stored. Their forms are checked again when they are
// supplemented or corrected.

// formerFundsMissing is the code of a stored doubt: the form had no funds, and was taken to mean 0.
const formerFundsMissing = "admission.funds_missing"

// hasStrictDates reports whether the form must keep the lead time, and last more than a day.
func (f Form) hasStrictDates() bool { return f.Has(StrictDates) && !f.Urgent }

// checkStrictDates blocks a start before the filing or within the lead time.
func (ch *checker) checkStrictDates(f Form, c Context) {
	if c.hasBegunBeforeFiling(f) {
		ch.Block("form.start_past", "start", "开始日期 %s 已过", f.Start.Long())
		return
	}
	if ch.blockFarDates(f, c.Today) {
		return
	}

	ch.requireLeadTime(f, c)
	ch.warnOfPassedDays(f, c)
}

// requireLeadTime is checkLeadTime, but blocks a start within the lead time.
func (ch *checker) requireLeadTime(f Form, c Context) {
	lead := int(c.Figures[FilingLead])
	earliest, provisional := c.earliestStart()
	switch {
	case f.Start.Before(earliest):
		const remedy = "。如需提前，请填写「期望开始日期」，由联席会议决定"
		ch.Block("admission.lead", "start", "须在开始前 %d 个工作日申请：今天申请，最早可从 %s 开始%s"+remedy, lead,
			earliest.Long(), c.Sources.Note(FilingLead))
	case provisional:
		ch.Warn("admission.lead_provisional", "start", "已提前 %d 个工作日申请（暂定：所涉年度尚未公布放假安排）", lead)
	default:
		ch.Fine("admission.lead", "start", "已提前 %d 个工作日申请：最早可从 %s 开始", lead, earliest.Long())
	}
}
