package purchase

import "gongzhi/rules"

// repeatDoubtOfOmission adds to a recheck the doubt that earlier releases have stored with a report that omits a
// submitted price. A correction that lists the bidder then ends that doubt.
func (ch *checker) repeatDoubtOfOmission() {
	if !ch.IsRecheck || !priceIsFinal(ch.form.Channel) {
		return
	}

	basis := lawTender + "第五十八条"
	if ch.form.Channel == rules.BelowLimit {
		basis = "系统默认"
	}
	ch.Doubt(codeLeftOut, "offers",
		"部分通过资格审查的供应商未列入评审，按响应无效处理，可能影响排名：请核对无效的理由（%s）", basis)
}
