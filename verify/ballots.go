package verify

import (
	"cmp"
	"encoding/hex"
	"fmt"

	"golang.org/x/mod/sumdb/tlog"
)

// This file recounts the ballots. The ledger is a vote's append-only log, stored as a Merkle tree: it has a leaf for
// each ballot, and a closing leaf with the totals. The roll is the list of those who may vote.

// addLeaf checks one line of the ledger and adds it to the recount.
func (v *recount) addLeaf(l leafLine) {
	index := int64(len(v.leaves))
	if l.Index != index {
		v.fail(ledgerIndex, "应为第 %d 号，文件写 %d", index, l.Index)
	}

	hash := leafHash(l.Text)
	if l.Hash != "" {
		ballot, err := hex.DecodeString(l.Hash)
		if err != nil || len(ballot) != tlog.HashSize || l.Text != "" {
			v.fail(ledgerSyntax, "第 %d 号的摘要读不懂", index)
		}
		copy(hash[:], ballot)
	}

	v.leaves = append(v.leaves, hash)
	if v.closing != nil {
		v.fail(closeLast, "截止记录之后还有第 %d 号", index)
	}
	if l.Hash != "" {
		v.ballots++
		return
	}

	b, c := parseLeaf(l.Text)
	f := v.head.Format
	isForeignBallot := b != nil && (isSealed(f) || b.salt != "")
	isForeignClosing := c != nil && (isSealed(f) != (c.lists != "") || c.noAreas != (f == formatWithheld))
	if isForeignBallot || isForeignClosing {
		b, c = nil, nil // a line of another format
	}

	at, poll := v.latest, v.head.Number
	switch {
	case b != nil:
		at, poll = b.at, b.poll
		v.ballots++
		v.addBallot(index, *b)
	case c != nil:
		at, poll = c.at, c.poll
		v.addClosingLeaf(index, *c)
	default:
		v.fail(ledgerSyntax, "第 %d 号：%q", index, l.Text)
	}

	if poll != v.head.Number {
		v.fail(ledgerPoll, "第 %d 号属于 %q", index, poll)
	}
	if at.Before(v.latest) {
		v.fail(ledgerOrder, "第 %d 号的时间 %s 早于前一条", index, formatTime(at))
	} else {
		v.latest = at
	}

	v.times = append(v.times, at.UnixMicro())
}

// addBallot checks the ballot at index of the ledger and, if its voter is on the roll, stores it in place of the
// voter's earlier one.
func (v *recount) addBallot(index int64, b ballotLeaf) {
	if b.rule != v.head.Rule.ID {
		v.fail(ballotRule, "第 %d 号按规则 %q", index, b.rule)
	}
	if !v.head.inWindow(index, b.at, b.channel) {
		v.fail(ballotWindow, "第 %d 号的时间是 %s", index, formatTime(b.at))
	}

	choice := map[string]byte{"yes": 'y', "no": 'n', "abstain": 'a'}[b.choice]
	if choice == 0 {
		v.fail(ballotChoice, "第 %d 号：%q", index, b.choice)
	}
	if b.channel != "web" && b.channel != "paper" && b.channel != "door" {
		v.fail(ballotChannel, "第 %d 号：%q", index, b.channel)
	}

	id, ok := parsePseudonym(b.voter)
	place, known := v.voters[id]
	if !ok || !known {
		v.fail(ballotVoter, "第 %d 号的表决人 %s 不在清册中", index, b.voter)
		return
	}

	who := &v.roll[place]
	if b.n != who.n+1 {
		v.fail(ballotVersion, "第 %d 号是 %s 的第 %d 版，应为第 %d 版", index, b.voter, b.n, who.n+1)
	}
	if b.n > 1 && b.channel == "web" && !v.head.Revisable {
		v.fail(ballotRevision, "第 %d 号是 %s 的第 %d 版", index, b.voter, b.n)
	}
	if (Weight{b.heads, b.area}) != who.Weight {
		v.fail(ballotWeight, "第 %d 号：%d 人、%s 平方米；清册：%d 人、%s 平方米",
			index, b.heads, formatArea(b.area), who.Heads, formatArea(who.Area))
	}
	if who.paper || (who.door && !(b.channel == "web" && v.head.Format == formatOverruled)) {
		v.fail(ballotPaper, "第 %d 号替换了 %s 的纸质或入户票", index, b.voter)
	}

	who.n = b.n
	who.choice = choice
	who.paper = b.channel == "paper"
	who.door = b.channel == "door"
}

// addClosingLeaf stores the ledger's closing leaf. It adds a finding for a second one, or if the leaf's count of
// ballots is wrong.
func (v *recount) addClosingLeaf(index int64, c closeLeaf) {
	if v.closing != nil {
		v.fail(closeOnce, "第 %d 号又是截止记录", index)
		return
	}
	v.closing = &c
	if c.ballots != v.ballots {
		v.begin(closeBallots)
		v.fail(closeBallots, "截止记录写 %d 张，账本中有 %d 张", c.ballots, v.ballots)
	}
}

// sumBallots adds each voter's weight on the roll to the total of the voter's last choice, or to Signed if the
// voter only signed.
func (v *recount) sumBallots() {
	for _, who := range v.roll {
		switch {
		case who.choice == 'y':
			v.totals.Yes = v.totals.Yes.plus(who.Weight)
		case who.choice == 'n':
			v.totals.No = v.totals.No.plus(who.Weight)
		case who.choice == 'a':
			v.totals.Abstain = v.totals.Abstain.plus(who.Weight)
		case who.signed:
			v.totals.Signed = v.totals.Signed.plus(who.Weight)
		}
	}
}

// checkRoll compares the roll with its published fingerprint and totals.
func (v *recount) checkRoll() {
	v.begin(rollMasked, rollTotal)
	print := hex.EncodeToString(v.listsHash.Sum(nil))
	if v.masked == nil {
		v.fail(rollMasked, "没有脱敏清册的核对码")
	} else if v.masked.Fingerprint != print || v.masked.Voters != int64(len(v.roll)) {
		v.fail(rollMasked, "重新计算为 %s，%d 人", print, len(v.roll))
	}
	if published := v.head.Roll; published.All != v.totals.All || published.Voters != int64(len(v.roll)) {
		v.fail(rollTotal, "公布 %d 人、%s；相加 %d 人、%s", published.Voters, published.All, len(v.roll), v.totals.All)
	}
}

// checkClosingLeaf checks the ledger's size, and compares the closing leaf's time and totals with the header and
// the recount. If the export does not list who signed without voting, it copies that total from the closing leaf
// into the recount.
func (v *recount) checkClosingLeaf() {
	v.begin(closeOnce, ledgerSize)
	if size := int64(len(v.leaves)); size != v.head.Leaves {
		v.fail(ledgerSize, "文件头写 %d 条，实有 %d 条", v.head.Leaves, size)
	}
	if v.closing == nil {
		v.fail(closeOnce, "账本没有截止记录")
		return
	}

	v.begin(closeTime, closeBallots, closeTotals, closeSigned)
	c, counted := v.closing, v.totals
	if c.noAreas {
		counted.Yes.Area = 0
		counted.No.Area = 0
		counted.Abstain.Area = 0
	}
	if c.at.Before(v.head.Closes) {
		v.fail(closeTime, "截止记录的时间 %s 早于截止时间 %s", formatTime(c.at), formatTime(v.head.Closes))
	}

	for _, part := range []struct {
		name        string
		told, found Weight
	}{
		{name: "清册", told: c.totals.All, found: v.totals.All},
		{name: "同意", told: c.totals.Yes, found: counted.Yes},
		{name: "不同意", told: c.totals.No, found: counted.No},
		{name: "弃权", told: c.totals.Abstain, found: counted.Abstain},
	} {
		if part.told != part.found {
			v.fail(closeTotals, "%s：截止记录 %s，重新计票 %s", part.name, part.told, part.found)
		}
	}

	// The export lists who signed only if the rule counts them. Otherwise their weight is only bounded by that
	// of the non-voters.
	if v.head.Rule.Silent == "abstainIfSigned" {
		if c.totals.Signed != v.totals.Signed {
			v.fail(closeSigned, "截止记录 %s，重新计算 %s", c.totals.Signed, v.totals.Signed)
		}
		return
	}

	if !c.totals.Signed.isAtMost(v.totals.All.minus(v.totals.totalCast())) {
		v.fail(closeSigned, "截止记录 %s，多于没有表决的人", c.totals.Signed)
	}
	v.totals.Signed = c.totals.Signed
}

// checkResult applies the rule to the recounted totals, stores the test results and outcome, and compares all
// with the header's.
func (v *recount) checkResult() {
	v.begin(resultTotals, resultTests, resultOutcome, resultArticle278)
	h := v.head
	if told := h.Result.Totals.Totals; told != v.totals {
		v.fail(resultTotals,
			"公布：同意 %s，不同意 %s，弃权 %s，清册 %s；重新计票：同意 %s，不同意 %s，弃权 %s，清册 %s",
			told.Yes, told.No, told.Abstain, told.All, v.totals.Yes, v.totals.No, v.totals.Abstain, v.totals.All)
	}

	if v.at[ruleTests].State != Passed {
		for _, code := range []string{resultTests, resultOutcome} {
			v.fail(code, "规则的检验读不懂，无法重新判定")
		}
		return
	}

	counting := h.Options.Counting
	if h.AreasWithheld {
		v.tests, v.outcome = v.judgeWithheld()
		defer v.skipWithheld()
	} else {
		v.tests, v.outcome = applyRule(h.Rule.Tests, v.totals.groups(h.Rule.Silent, counting == "owner"))
	}

	if len(h.Result.Tests) != len(v.tests) {
		v.fail(resultTests, "公布 %d 项，规则有 %d 项", len(h.Result.Tests), len(v.tests))
	} else {
		for i, found := range v.tests {
			if told := h.Result.Tests[i]; told != found {
				v.fail(resultTests, "%s：公布 %s，重新计算 %s", found.Key, told, found)
			}
		}
	}

	if h.Result.Outcome != v.outcome {
		v.fail(resultOutcome, "公布“%s”，重新判定“%s”", OutcomeName(h.Result.Outcome), OutcomeName(v.outcome))
	}

	told, found := h.Result.Law278, checkArticle278(v.totals, h.Rule.Silent, counting)
	switch {
	case (told == nil) != h.Rule.Art278:
		v.fail(resultArticle278, "规则与对照不相配")
	case told != nil && !h.AreasWithheld && *told != found:
		v.fail(resultArticle278, "公布与重新判定不同")
	}
}

// OutcomeName returns the Chinese name of an outcome.
func OutcomeName(o string) string {
	return cmp.Or(
		map[string]string{"passed": "通过", "rejected": "未通过", "invalid": "参与未达规定比例，表决不成立"}[o], o,
	)
}

func (o testResult) String() string { return fmt.Sprintf("%d/%d%s", o.Left, o.Right, formatMet(o.Met)) }

func formatMet(met bool) string {
	if met {
		return "（达到）"
	}
	return "（未达到）"
}

func (w Weight) String() string {
	return fmt.Sprintf("%d 人 %s 平方米", w.Heads, formatArea(w.Area))
}

// formatArea formats an area given in 0.01 m² as m².
func formatArea(area int64) string {
	if area < 0 {
		return fmt.Sprintf("%d/100", area)
	}
	return fmt.Sprintf("%d.%02d", area/100, area%100)
}

// leafHash is the RFC 6962 hash of a leaf.
func leafHash(text string) tlog.Hash { return tlog.RecordHash([]byte(text)) }
