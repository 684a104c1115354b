package consent

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// Article 278 of the Civil Code reserves building works on common property to the owners, with three quarters of those
// who take part. This file warns where a vote asks for less, and offers the owners' vote after a residents' vote.

// codeOrdinary is the code of the warning that an ordinary majority does not decide on building works.
const codeOrdinary = "consent.ordinary"

// ordinaryRule is the id of the owners' rule that does not decide on building works.
const ordinaryRule = "cc278.ordinary"

// warnOfLowerMajority returns a warning if the form's rule for owners asks for less than building works need.
func (f Form) warnOfLowerMajority() (out procedure.Findings) {
	rule, err := f.ConsentRule()
	switch {
	case err != nil:
	case f.LegalKind == UnitLift && !rule.Art278:
		out.Warn("consent.before_code", "rule",
			"所选规则制定于《民法典》施行前，表决通过也可能不符合第二百七十八条。请改选「加装电梯：按民法典 278 条」。")
	case f.LegalKind == Owners278 && rule.ID == ordinaryRule:
		out.Warn(codeOrdinary, "rule",
			"一般事项不包括加装电梯等改建、重建事项，以及筹集维修资金、改变共有部分用途或利用共有部分经营。此类事项应选「民法典特别事项」。")
	}
	return out
}

// brief tells the organiser of a residents' vote that has passed that the works may also need the owners' decision,
// and offers the filing of that vote. Once it is filed, brief reports on it instead. The polls module adds the result.
func (i intake) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, _ error) {
	if in.Stage != Meeting.Name && in.Stage != Permit.Name {
		return b, nil
	}
	form, err := Parse(in.Form)
	if err != nil || form.LegalKind != Resident || form.VoteOnly {
		return b, err
	}

	filed, err := i.findOwnersVote(ctx, in.Number)
	if err != nil {
		return b, err
	}
	if filed != nil {
		b.Findings = describeOwnersVote(*filed)
		return b, nil
	}

	ownersVote, err := form.draftOwnersVote(in.Number)
	b.Findings = procedure.Findings{{
		Level: procedure.Warn,
		Code:  "consent.owners_decide",
		Message: "居民表决不能代替业主共同决定。工程涉及改建、重建建筑物及其附属设施，改变共有部分用途，或筹集、使用维修资金的，" +
			"须在开工前依照《民法典》第二百七十八条组织业主表决。",
		Instead: &procedure.Alternative{Kind: Kind, Label: "发起业主表决", Form: ownersVote},
	}}
	return b, err
}

// findOwnersVote returns the latest owners' vote whose form names the residents' vote number, or nil. A vote that was
// given up does not count, and neither does one whose rule cannot decide on building works.
func (i intake) findOwnersVote(ctx context.Context, number string) (*procedure.Filed, error) {
	own, err := i.Filed(ctx, number)
	if err != nil || own == nil {
		return nil, err
	}
	votes, err := i.Concerning(ctx, own.Unit, Kind)
	if err != nil {
		return nil, err
	}

	for _, vote := range slices.Backward(votes) {
		form, err := Parse(vote.Form)
		if err != nil {
			return nil, err
		}

		decidesWorks := form.LegalKind == Owners278 && form.Rule != ordinaryRule
		stands := vote.State.Open() || vote.State == procedure.Completed || vote.State == procedure.Rejected
		if form.ResidentsVote == number && decidesWorks && stands {
			return &vote, nil
		}
	}
	return nil, nil
}

// describeOwnersVote names the owners' vote, and warns against starting the works unless it has passed.
func describeOwnersVote(vote procedure.Filed) (out procedure.Findings) {
	const code = "consent.owners_vote"
	const law = "工程属于《民法典》第二百七十八条所列事项的，业主表决通过前不得开工。"
	switch vote.State {
	case procedure.Completed, procedure.Executing:
		out.Add(procedure.Fine, code, "", "业主表决 %s 已通过。", vote.Number)
	case procedure.Rejected:
		out.Warn(code, "", "业主表决 %s 已办结，未形成可以实施的决定。%s", vote.Number, law)
	default:
		out.Warn(code, "", "业主表决 %s 已发起，尚未办结。%s", vote.Number, law)
	}
	return out
}

// draftOwnersVote returns the form of the owners' vote on the works of the residents' vote number. That vote ends with
// its result, because the works stay in this case.
func (f Form) draftOwnersVote(number string) (fields map[string]any, _ error) {
	usual := usualCounts[Owners278]
	f.Version = versions.Latest()
	f.LegalKind = Owners278
	f.Rule = usual.rule
	f.Counting = usual.counting
	f.AffectsAll = false
	f.VoteOnly = true
	f.ResidentsVote = number
	if !slices.Contains(usualProposers[Owners278], f.Proposer) {
		f.Proposer = ByResidents
	}

	encoded, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(encoded, &fields)
	return fields, err
}
