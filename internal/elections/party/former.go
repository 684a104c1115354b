package party

// reportStoredGaps is requireRows for a count that is checked again because it is corrected. Earlier releases have
// stored counts without the rows of some candidates, who got 0 votes and raised a doubt.
//
// A correction is refused only for a finding that the stored count does not raise. The refusal names nobody, so that
// such a count stays correctable even in the spelling of a name, while a complete one cannot lose a row.
func (ch *checker) reportStoredGaps(field string, missing []string) {
	ch.Block("party.candidate", field, "请填写每位候选人的赞成票，无人赞成的填 0")
	if field != "votes" {
		return
	}

	for _, name := range missing {
		ch.Doubt("party.candidate", field, "%s为已批准的候选人，但未填写得票，按 0 票计算。请核对是否漏填或姓名有误", name)
	}
}
