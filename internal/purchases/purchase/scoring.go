package purchase

import (
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file handles the rules by which offers are scored (评审办法). They are published with the invitation to
// suppliers, and can be corrected until the deadline for offers. If the buyer states none, the notice publishes the
// district's default rules. Rules that are entered later, with the evaluation report, are then accepted only if they
// rank the offers as the default does.

const scoringLaw = lawDetail + "第三十四条：采购文件没有规定的评审标准，不得作为评审的依据"

// scoringFields are the fields of the form that hold the scoring rules.
var scoringFields = []string{"weight", "deduction", "criteria"}

// noticeScoringFields are scoringFields and the rate that only a notice or its correction sets.
var noticeScoringFields = append([]string{"consortium_deduction"}, scoringFields...)

// hasOwnScoring reports whether the form states scoring rules, so that the rule pack's default does not apply.
func (f Form) hasOwnScoring() bool {
	if isScored(f.Channel) {
		return f.Weight != 0 || f.Deduction != 0 || len(f.Criteria) > 0
	}
	return f.isCompetitive() && (f.Deduction != 0 || f.Reserve == KeptWhole || f.Reserve == KeptPart)
}

// withDefaultScoring returns f with its scoring rules replaced by the rule pack's defaults, which apply if a
// notice states none.
func (f Form) withDefaultScoring(rule rules.PurchaseRule, pack rules.Pack) Form {
	f.Weight = pack.Figures["price_weight"].Value
	f.Deduction = 0
	f.Criteria = nil
	if f.Reserve == KeptOpen {
		f.Deduction = rule.SmallLeast
	}
	return f
}

func (f Form) scoringText() string {
	text := "符合要求的供应商中，报价最低的成交"
	if isScored(f.Channel) {
		text = fmt.Sprintf("综合评分，满分 100 分，其中价格 %d 分", f.Weight)
		for _, c := range f.Criteria {
			text += fmt.Sprintf("，%s %d 分", c.Name, c.Most)
		}
	}

	if f.Deduction > 0 {
		text += fmt.Sprintf("；小微企业的报价扣除 %d%% 后参加评审", f.Deduction)
	}
	if rate := f.consortiumRate(); rate > 0 {
		text += fmt.Sprintf("；联合体各方均为小微企业的视同小微企业，其他联合体中小微企业的合同份额占 %d%% 以上的，报价扣除 %d%% 后参加评审",
			minSmallShare(), rate)
	}

	return text
}

// publishedScoringText states the scoring rules as a notice does; empty if the purchase is not competitive.
func (f Form) publishedScoringText(s State) string {
	switch {
	case !f.isCompetitive():
		return ""
	case f.hasOwnScoring():
		return f.scoringText() + "。" + f.standardsText()
	}
	return "见采购文件。采购文件未写明的：" + f.withDefaultScoring(s.rule, s.pack).scoringText() + "。"
}

// scoringParagraph returns publishedScoringText under its heading.
func (f Form) scoringParagraph(s State) string {
	if !f.isCompetitive() {
		return ""
	}
	return "【评审办法】" + f.publishedScoringText(s)
}

// checkScoringToPublish checks the scoring rules that a notice will publish, and warns if the default rules
// will apply instead.
func (ch *checker) checkScoringToPublish() {
	ch.checkConsortiumDeduction()
	switch f := ch.form; {
	case f.hasOwnScoring():
		ch.checkScoringIsLawful()
		ch.requireStandards()
	case f.isCompetitive() && !f.Has(LateScoring):
		ch.Block("form.required", ch.scoringField(), "请填写评审办法，评审办法须与需求一并审查（%s第三十一条）", lawNeed)
	case f.isCompetitive():
		ch.Warn("purchase.scoring_default", ch.scoringField(),
			"请按采购文件填写评审办法，开标后不得更改。未填写的，公告按系统默认办法公布：%s",
			f.withDefaultScoring(ch.rule, ch.Pack).scoringText())
	}
}

// scoringField returns the form field at which findings about the scoring rules are shown.
func (ch *checker) scoringField() string {
	if isScored(ch.form.Channel) {
		return "weight"
	}
	return "deduction"
}

func (ch *checker) checkScoringIsLawful() {
	f := ch.form
	f.ConsortiumDeduction = 0 // checkConsortiumDeduction reports it at its own field
	switch {
	case isScored(f.Channel):
		ch.blockOnRuleError("weight", ch.rule.CheckScoring(f.scoring(ch.rule)))
	case f.isCompetitive():
		ch.blockOnRuleError("deduction", ch.rule.CheckDeduction(f.scoring(ch.rule)))
	}
}

// checkScoringAsPublished checks the report's scoring rules, and returns false if they differ from the published ones.
func (ch *checker) checkScoringAsPublished() bool {
	f, published := ch.form, ch.Stored
	ch.checkScoringIsLawful()
	if !ch.ScoringPublished || !published.hasOwnScoring() {
		return true
	}

	sameCriterion := func(a, b purchases.Criterion) bool {
		return identity.SameName(a.Name, b.Name) &&
			a.Most == b.Most &&
			a.Objective == b.Objective &&
			oneLine(a.Standard) == oneLine(b.Standard)
	}

	field := ""
	switch {
	case isScored(f.Channel) && f.Weight != published.Weight:
		field = "weight"
	case f.Deduction != published.Deduction:
		field = "deduction"
	case isScored(f.Channel) && !slices.EqualFunc(f.Criteria, published.Criteria, sameCriterion):
		field = "criteria"
	default:
		return true
	}

	ch.Block("purchase.scoring_fixed", field,
		"评审办法已随公告公布，开标后不得更改（%s）。请按公布的办法评审：%s。公布的办法有误的，请为全部报价勾选「响应无效」，废标后重新采购",
		scoringLaw, published.scoringText())
	return false
}

// LockedFields returns the fields that the user cannot edit at a stage: a report's computed ranking and published
// scoring rules, reviewed scoring rules while offers are taken, and the lots of a case that is itself a lot.
func (i intake) LockedFields(ctx context.Context, number, stage string) ([]string, error) {
	if !slices.Contains([]string{Evaluation.Name, Invitation.Name, Change.Name, Again.Name}, stage) {
		return nil, nil
	}

	r, err := Read(ctx, i, number)
	if r != nil && stage == Change.Name && !r.Form.Has(LateScoring) {
		return noticeScoringFields, err
	}

	if r != nil && stage != Evaluation.Name {
		if r.Form.IsLot() {
			return []string{"lots"}, err
		}
		return nil, err
	}

	if err != nil || r == nil || !r.State.ScoringPublished || !r.Form.hasOwnScoring() {
		return []string{"ranking"}, err
	}
	return append([]string{"ranking"}, scoringFields...), nil
}

// checkLateScoring blocks scoring rules entered after the opening if they rank differently from the published default.
// If the notice published no rules at all, it only warns.
func (ch *checker) checkLateScoring() {
	f := ch.form
	switch {
	case f.hasTotals(): // no part of a total can be scored by other rules
		return
	case !f.isCompetitive() || (ch.ScoringPublished && ch.Stored.hasOwnScoring()):
		return
	case !ch.ScoringPublished:
		ch.Warn("purchase.scoring_late", ch.scoringField(),
			"本次采购的公告未载明评审办法，系统无法核对，所填内容须与采购文件一致（%s）", scoringLaw)
		return
	}

	fallback := f.withDefaultScoring(ch.rule, ch.Pack)
	entered, err := f.scoreOffers(ch.rule)
	ch.blockOnRuleError("offers", err)
	if err != nil {
		return
	}

	published, err := f.rescore(ch.rule, fallback.scoring(ch.rule))
	ch.blockOnRuleError("offers", err)
	if err != nil {
		return
	}

	if !slices.EqualFunc(entered, published, func(a, b rules.Scored) bool {
		return a.Bidder == b.Bidder && a.Rank == b.Rank
	}) {
		order := slicex.Map(published, func(r rules.Scored) string { return fmt.Sprintf("%d. %s", r.Rank, r.Bidder) })
		ranking := strings.Join(order, "，")
		if isScored(f.Channel) && f.Weight != fallback.Weight {
			ranking = fmt.Sprintf("将价格以外的得分由满分 %d 分折算为 %d 分后：%s",
				100-f.Weight, 100-fallback.Weight, ranking)
		}
		ch.Block(
			"purchase.scoring_late",
			ch.scoringField(),
			"发布公告时未填写评审办法，当前填写的办法将改变排名，不得采用（%s）。请按公告中的办法评审：%s（%s）；"+
				"或为全部报价勾选「响应无效」，废标后重新采购，发布公告时填写评审办法",
			scoringLaw,
			fallback.scoringText(),
			ranking,
		)
	}
}

// rescore ranks the valid offers by other scoring rules than the form's, given in under. It scales the non-price marks
// to fit these rules.
func (f Form) rescore(rule rules.PurchaseRule, under rules.Scoring) ([]rules.Scored, error) {
	own := f.scoring(rule)
	valid := f.selectOffers(func(o Offer) bool { return !o.Void })
	marks, err := f.nonPriceScores(own, valid)
	if err != nil {
		return nil, err
	}
	if own.Price < evaluation.FullMarks {
		for _, mark := range marks {
			if mark != nil {
				mark.Mul(mark, big.NewRat(evaluation.FullMarks-under.Price, evaluation.FullMarks-own.Price))
			}
		}
	}
	return under.Rank(valid, marks)
}

// scoringProposals returns suggested form values for a new notice: the stored scoring rules and the
// deduction for consortia.
func (ch *checker) scoringProposals() map[string]any {
	source, proposed := ch.Stored, map[string]any{}
	if !ch.form.isCompetitive() {
		return proposed
	}

	if source.Deduction > 0 && ch.form.Reserve != KeptWhole && ch.form.Reserve != KeptPart {
		proposed["deduction"] = source.Deduction
	}
	if rate := ch.consortiumRateToPublish(ch.rule.ConsortiumLeast); rate > 0 {
		proposed["consortium_deduction"] = rate
	}
	if source.Weight > 0 && isScored(ch.form.Channel) {
		proposed["weight"] = source.Weight
	}
	if len(source.Criteria) > 0 && isScored(ch.form.Channel) {
		proposed["criteria"] = source.Criteria
	}

	return proposed
}
