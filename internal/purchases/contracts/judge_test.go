package contracts

import (
	"strings"
	"testing"

	"gongzhi/rules"
)

func TestAnEntryNeedsItsContractAndMilestone(t *testing.T) {
	t.Parallel()
	p := started(t)
	ended, reversed := p.after(termination(t)), p.after(supplement(t), undo(2))

	attempts{
		"no contract": {in: unregistered(t), entry: served(t, 1), says: "尚未登记"},
		"signed tomorrow": {
			in:    &play{t, &Book{}, day(t, "2026-11-19")},
			entry: Entry{Agreed: new(care(t))},
			says:  "晚于今日",
		},
		"milestone 0":                    {in: p, entry: served(t, 0), says: "未找到合同的第 0 个节点"},
		"work for a reversed supplement": {in: reversed, entry: served(t, 3), says: "未找到合同的第 3 个节点"},
		"its acceptance":                 {in: reversed, entry: passed(t, 3), says: "未找到合同的第 3 个节点"},
		"its payment":                    {in: reversed, entry: paid(t, 3, 1, "P1"), says: "未找到合同的第 3 个节点"},
		"its new day":                    {in: reversed, entry: moved(t, 3, "2027-11-01"), says: "未找到合同的第 3 个节点"},
		"its reduction":                  {in: reversed, entry: cutBy(t, Cut{3, 1, 1}), says: "未找到合同的第 3 个节点"},
		"an acceptance after the end":    {in: ended, entry: passed(t, 2), says: "已解除"},
		"a reduction after it":           {in: ended, entry: cutBy(t, Cut{2, 1, 1}), says: "已解除"},
	}.check(t)
}

func TestLimitsOfAServiceRecord(t *testing.T) {
	t.Parallel()
	p := started(t)
	work := func(change func(*Work)) Entry {
		e := served(t, 2)
		e.Work.Satisfied = new(int64(0))
		change(e.Work)
		return e
	}
	attempts{
		"no text":           {p, work(func(w *Work) { w.Text = " " }), "服务情况"},
		"fewer than nobody": {p, work(func(w *Work) { w.People = -1 }), "人次无效"},
		"a million":         {p, work(func(w *Work) { w.People, w.Asked = 1_000_000, 1_000_000 }), ""},
		"satisfied omitted": {p, work(func(w *Work) { w.Asked, w.Satisfied = 1, nil }), "无人满意的填 0"},
		"more served":       {p, work(func(w *Work) { w.People = 1_000_001 }), "人次无效"},
		"more asked":        {p, work(func(w *Work) { w.Asked = 1_000_001 }), "满意人数不得超过参与评价的人数。"},
	}.check(t)
}

func TestLimitsOfAnAcceptance(t *testing.T) {
	t.Parallel()
	play, small := started(t), registered(t, func(c *Terms) { c.Channel = rules.BelowLimit })
	with := func(change func(*Acceptance)) Entry {
		e := passed(t, 2)
		change(e.Acceptance)
		return e
	}

	heard := func(asked, satisfied int64, opinion string) Entry {
		return with(func(a *Acceptance) {
			a.Asked = asked
			a.Satisfied = satisfied
			a.Opinion = opinion
		})
	}
	group := func(names ...string) Entry { return with(func(a *Acceptance) { a.Group = names }) }
	said, midterm := heard(1, 1, ""), heard(0, 0, "")
	said.Said, midterm.FromCase = []string{"准时"}, true
	early := supplement(t)
	early.Supplement.Milestone.Due = day(t, "2027-07-01")
	partly := play.after(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "少做"}))

	attempts{
		"accepted before":         {in: play.after(passed(t, 2)), entry: passed(t, 2), says: "验收完毕"},
		"an item accepted before": {in: partly, entry: firstHalf(t), says: "服务内容无效"},
		"item 0": {
			in:    play,
			entry: accepted(t, 2, Judged{Verdict: Reduced}),
			says:  "服务内容无效",
		},
		"an item too many": {
			in:    play,
			entry: accepted(t, 2, Judged{Item: 2, Verdict: Reduced}),
			says:  "服务内容无效",
		},
		"an item twice": {
			in:    play,
			entry: with(func(a *Acceptance) { a.Items = append(a.Items, a.Items[0]) }),
			says:  "服务内容无效",
		},
		"no verdict": {in: play, entry: accepted(t, 2, Judged{Item: 1, Verdict: Stopped}), says: "验收结论"},
		"passed with its price": {
			in:    play,
			entry: accepted(t, 2, Judged{Item: 1, Verdict: Passed, Fen: new(int64(456_000_00))}),
			says:  "",
		},
		"reduced beside an advance": {in: advanced(t), entry: reducedTo(t, 2, 1), says: ""},
		"reduced without an amount": {
			in:    play,
			entry: accepted(t, 2, Judged{Item: 1, Verdict: Reduced, Why: "少做"}),
			says:  "不予付款的填 0",
		},
		"a fen less":               {in: play, entry: reducedTo(t, 2, 455_999_99), says: ""},
		"nobody heard":             {in: play, entry: heard(0, 0, "好"), says: "服务对象"},
		"one, not satisfied":       {in: play, entry: heard(1, 0, "差"), says: ""},
		"a million":                {in: play, entry: heard(1_000_000, 1_000_000, "好"), says: ""},
		"more than a million":      {in: play, entry: heard(1_000_001, 1, "好"), says: "服务对象"},
		"a negative count":         {in: play, entry: heard(1, -1, "好"), says: "服务对象"},
		"more than were asked":     {in: play, entry: heard(1, 2, "好"), says: "服务对象"},
		"no opinion":               {in: small, entry: heard(1, 0, " "), says: "服务对象"},
		"the communities' opinion": {in: play, entry: said, says: ""},
		"a midterm review":         {in: play, entry: midterm, says: ""},
		"payable that day":         {in: play, entry: with(func(a *Acceptance) { a.PayBy = a.Day }), says: ""},
		"payable the day before": {
			in:    play,
			entry: with(func(a *Acceptance) { a.PayBy = a.Day.AddDays(-1) }),
			says:  "早于验收日",
		},
		"early without a reason": {
			in:    play,
			entry: with(func(a *Acceptance) { a.WhyEarly = "做完了" }),
			says:  doubt + "提前完成",
		},
		"sent back early": {
			in:    play,
			entry: with(func(a *Acceptance) { a.WhyEarly, a.Items = "", sentBack(t, 2).Acceptance.Items }),
			says:  "",
		},
		"a group of one":             {in: play, entry: group("甲"), says: doubt + "仅甲一人"},
		"one below the limit":        {in: small, entry: group("甲"), says: ""},
		"the longest name":           {in: play, entry: group("甲", strings.Repeat("名", 40)), says: ""},
		"a longer name":              {in: play, entry: group("甲", strings.Repeat("名", 41)), says: "第 2 名"},
		"a blank name":               {in: play, entry: group(" "), says: "第 1 名"},
		"a name of two lines":        {in: play, entry: group("甲\n乙"), says: "第 1 名"},
		"as the first half ends":     {in: play, entry: on(day(t, "2027-05-31"), passed(t, 2)), says: ""},
		"before an advance is due":   {in: granted(t), entry: on(day(t, "2027-05-30"), passed(t, 2)), says: ""},
		"before a supplement is due": {in: play.after(early), entry: passed(t, 2), says: ""},
		"before one is signed":       {in: play.after(early), entry: on(day(t, "2027-04-30"), firstHalf(t)), says: ""},
		"a supplement first":         {in: play.after(early), entry: on(day(t, "2027-05-30"), passed(t, 3)), says: ""},
	}.check(t)
}

func TestLimitsOfASupplement(t *testing.T) {
	t.Parallel()
	p := started(t)
	more := func(number, name string, fen int64) Entry {
		e := supplement(t)
		e.Supplement.Number = number
		e.Supplement.Milestone.Name = name
		e.Supplement.Milestone.Items[0].Fen = fen
		return e
	}

	signed := func(d string) Entry {
		e := supplement(t)
		e.Supplement.Signed = day(t, d)
		return e
	}

	unexplained := supplement(t)
	unexplained.Supplement.Why = " "
	second := p.after(more("B1", "甲", 1))

	attempts{
		"no number":           {p, more(" ", "甲", 1), "编号和理由"},
		"no reason":           {p, unexplained, "编号和理由"},
		"the same number":     {second, more("b1", "乙", 1), "已登记"},
		"the same name":       {p, more("B1", "上半年", 1), "已登记"},
		"a tenth together":    {second, more("B2", "乙", 91_199_99), ""},
		"before the contract": {p, signed("2026-11-19"), "合同签订日"},
		"with the contract":   {p, signed("2026-11-20"), ""},
		"on its last day":     {p, signed("2027-11-30"), ""},
		"after its end":       {p, signed("2027-12-01"), doubt + "原合同已于"},
	}.check(t)
}

func TestLimitsOfANewDay(t *testing.T) {
	t.Parallel()
	p := started(t)
	attempts{
		"before the term": {p, moved(t, 1, "2026-11-30"), "合同期限"},
		"its first day":   {p, moved(t, 1, "2026-12-01"), ""},
		"its last day":    {p, moved(t, 1, "2027-11-30"), ""},
		"accepted work":   {p.after(passed(t, 2)), moved(t, 2, "2027-11-01"), "验收完毕"},
	}.check(t)
}

func TestLimitsOfAReduction(t *testing.T) {
	t.Parallel()
	p, unexplained := started(t), cutBy(t, Cut{1, 1, 1})
	unexplained.Reduction.Why = " "
	half := p.after(firstHalf(t))

	attempts{
		"of a grant":         {granted(t), cutBy(t, Cut{2, 1, 1}), "结算时核减"},
		"no reason":          {p, unexplained, "写明核减内容"},
		"no item":            {p, cutBy(t), "请填写核减金额"},
		"nothing":            {p, cutBy(t, Cut{1, 2, 0}), "须大于 0"},
		"a fen of each item": {p, cutBy(t, Cut{1, 1, 1}, Cut{1, 2, 1}, Cut{2, 1, 1}), ""},
		"a whole item":       {p, cutBy(t, Cut{1, 2, 56_000_00}), ""},
		"a fen more":         {p, cutBy(t, Cut{1, 2, 56_000_01}), "不得超过其价款"},
		"item 0":             {p, cutBy(t, Cut{1, 0, 1}), "仅可核减"},
		"an item too many":   {p, cutBy(t, Cut{1, 3, 1}), "仅可核减"},
		"an item twice":      {p, cutBy(t, Cut{1, 1, 1}, Cut{1, 1, 2}), "不得重复"},
		"accepted work":      {half, cutBy(t, Cut{1, 1, 1}), "仅可核减"},
		"all that is left":   {half, cutBy(t, Cut{2, 1, 456_000_00}), "解除合同"},
	}.check(t)
}

func TestLimitsOfMoneyThatMoves(t *testing.T) {
	t.Parallel()
	p := started(t)
	debt := overpaid(t)
	grant := granted(t)
	keptAll := refunded(t, PerformanceBond)
	unexplained := writtenOff(t, 1)
	unchecked := settledAt(t, 1)
	keptAll.Refund.Kept, keptAll.Refund.Why = 45_600_00, "违约"
	unexplained.WriteOff.Why, unchecked.Settlement.Text = "收不回", " "
	secured := registered(t, func(c *Terms) { c.Milestones[0].Advance = true }).
		after(paid(t, 1, 1, "P1"), termination(t))

	attempts{
		"no voucher":                        {in: p.after(passed(t, 2)), entry: paid(t, 2, 1, " "), says: "凭证号"},
		"a receipt with a payment's number": {in: debt, entry: returned(t, 1, "P0"), says: doubt + "减少"},
		"a receipt after an even termination": {
			in:    p.after(termination(t)),
			entry: returned(t, 1, "T1"),
			says:  "超过须退回的",
		},
		"paid before its own acceptance": {
			in:    p.after(firstHalf(t), on(p.today, passed(t, 2))),
			entry: paid(t, 2, 1, "P1"),
			says:  doubt + "支付早于验收",
		},
		"no such deposit":                {in: grant, entry: refunded(t, BidBond), says: "未约定该类保证金"},
		"the whole deposit is kept":      {in: p, entry: keptAll, says: ""},
		"void after a refund":            {in: p.after(refunded(t, BidBond)), entry: voided(), says: "不得作废"},
		"void after all came back":       {in: secured.after(returned(t, 1, "T1")), entry: voided(), says: "不得作废"},
		"void without a reason":          {in: p, entry: Entry{Void: &Void{}}, says: "作废原因"},
		"nothing written off":            {in: debt, entry: writtenOff(t, 0), says: "须大于 0"},
		"a fen written off":              {in: debt, entry: writtenOff(t, 1), says: ""},
		"more than the debt":             {in: debt, entry: writtenOff(t, 100_000_01), says: "不得超过"},
		"written off without a reason":   {in: debt, entry: unexplained, says: "催收情况"},
		"while budget awaits its review": {in: debt.after(funded(2027, 1)), entry: writtenOff(t, 1), says: ""},
		"while a deposit is held":        {in: secured, entry: writtenOff(t, 1), says: doubt + "45,600.00 元未退还"},
		"after the refunds": {
			in:    secured.after(keptAll, refunded(t, BidBond)),
			entry: writtenOff(t, 1),
			says:  "",
		},
		"settled below nothing": {in: grant, entry: settledAt(t, -1), says: "须在 0 至"},
		"settled in full":       {in: grant, entry: settledAt(t, 912_000_00), says: ""},
		"settled unchecked":     {in: grant, entry: unchecked, says: "票据核对人"},
	}.check(t)
}
