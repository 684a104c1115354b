package ballot

import "gongzhi/rules"

// Part is a group of voters in a result, such as those who agreed.
type Part struct {
	Name           string
	Weight         rules.Weight
	IsAreaWithheld bool
}

// Cast returns the weight of the ballots that count. It has their area even if that of each choice is withheld.
func (r Result) Cast() rules.Weight {
	t := r.Totals
	return rules.Weight{
		Heads: t.Yes.Heads + t.No.Heads + t.Abstain.Heads,
		Area:  t.Yes.Area + t.No.Area + t.Abstain.Area + r.withheldArea,
	}
}

// Parts divides the whole roll, so that each voter is in exactly one part. The three choices come first.
func (r Result) Parts() []Part {
	t := r.Totals
	parts := []Part{
		{Name: "同意", Weight: t.Yes, IsAreaWithheld: r.AreasWithheld},
		{Name: "不同意", Weight: t.No, IsAreaWithheld: r.AreasWithheld},
		{Name: "弃权", Weight: t.Abstain, IsAreaWithheld: r.AreasWithheld},
	}
	addUnlessEmpty := func(name string, w rules.Weight) {
		if w.Heads > 0 {
			parts = append(parts, Part{Name: name, Weight: w})
		}
	}

	word := r.SilentWord()
	var uncounted UncountedWeight
	if r.Uncounted != nil {
		word, uncounted = "未表决", *r.Uncounted
	}
	silent := subtract(subtract(t.All, r.Cast()), uncounted.All)

	var effect string
	switch r.Verdict.Silent {
	case rules.SilentAbstains:
		signed := subtract(t.Signed, uncounted.Signed)
		addUnlessEmpty("已签收或已打开投票页而"+word+"，计入弃权", signed)
		addUnlessEmpty("已签收或已打开投票页而交票未计入，计入弃权", uncounted.Signed)
		silent, uncounted.All = subtract(silent, signed), subtract(uncounted.All, uncounted.Signed)
	case rules.SilentFollows:
		effect = "，按规则计入多数意见"
	}

	addUnlessEmpty("交票未计入"+effect, uncounted.All)
	return append(parts, Part{Name: word + effect, Weight: silent})
}

func subtract(from, w rules.Weight) rules.Weight {
	return rules.Weight{Heads: from.Heads - w.Heads, Area: from.Area - w.Area}
}
