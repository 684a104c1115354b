package purchase

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// Each criterion (factor) by which offers are scored needs a standard, a text that says what earns how many points.
// This file requires and proposes them. They are written together with the buyer's requirements, and are published as
// they were reviewed.

// hasStandards reports whether the form has factors, each with its standard.
func (f Form) hasStandards() bool {
	return len(f.Criteria) > 0 && !slices.ContainsFunc(f.Criteria, lacksStandard)
}

func lacksStandard(c purchases.Criterion) bool { return oneLine(c.Standard) == "" }

// standardsText returns a line for each factor that has a standard, each after a line break.
func (f Form) standardsText() string {
	var text strings.Builder
	for _, c := range f.Criteria {
		if isScored(f.Channel) && !lacksStandard(c) {
			fmt.Fprintf(&text, "\n%s的评分标准：%s", c.Name, procedure.FullStop(oneLine(c.Standard)))
		}
	}
	return text.String()
}

// requireStandards blocks scoring rules to be reviewed whose points beside the price lack a factor, or a factor its
// standard. With LateScoring it only warns of a missing standard.
func (ch *checker) requireStandards() {
	f := ch.form
	if !isScored(f.Channel) {
		return
	}

	level := procedure.Block
	if f.Has(LateScoring) {
		level = procedure.Warn
	} else if len(f.Criteria) == 0 && f.Weight < 100 {
		ch.Block("purchase.standard", "criteria", "请填写价格以外的 %d 分对应的评审因素、分值和评分标准",
			100-f.Weight)
	}

	for _, c := range f.Criteria {
		if lacksStandard(c) {
			ch.Add(level, "purchase.standard", "criteria", "请填写“%s”的评分标准。采购文件未写明的标准不得用于评审",
				c.Name)
		}
	}
}

// scoringToReview proposes scoring rules: those of the street's last purchase of a similar item, or else usualCriteria.
func (ch *checker) scoringToReview() (proposed map[string]any) {
	f, last := ch.form, ch.LastUsed
	if !f.isCompetitive() {
		return nil
	}

	if f.Reserve == KeptOpen {
		proposed = withValue(proposed, "deduction", ch.rule.SmallLeast)
	}
	if rate := ch.consortiumRateToPublish(ch.rule.ConsortiumLeast); rate > 0 {
		proposed = withValue(proposed, "consortium_deduction", rate)
	}

	if !isScored(f.Channel) {
		return proposed
	}
	weight := cmp.Or(last.Weight, ch.figure("price_weight"))

	proposed = withValue(proposed, "weight", weight)
	if typed := cmp.Or(f.Weight, weight); typed == last.Weight && last.hasStandards() {
		proposed["criteria"] = last.Criteria
	} else if criteria := usualCriteria(100 - typed); criteria != nil {
		proposed["criteria"] = criteria
	}

	return proposed
}

// usualCriteria returns factors that suit most community services and are worth points in all; nil if
// these are too few.
func usualCriteria(points int64) []purchases.Criterion {
	const staff, record = 20, 10
	if points <= staff+record {
		return nil
	}
	return []purchases.Criterion{
		{
			Name:     "服务方案",
			Most:     points - staff - record,
			Standard: "服务内容、实施步骤、质量控制、应急处理四个方面各占本项的四分之一。每个方面完整具体、切合需求的得满分，有欠缺的得一半，没有的不得分。",
		},
		{
			Name:      "人员配备",
			Most:      staff,
			Objective: true,
			Standard:  "项目负责人管理过同类服务的得 8 分；服务人员每有一人持与本项服务相关的证书得 3 分，最多 12 分。以简历和证书为准。",
		},
		{
			Name:      "同类业绩",
			Most:      record,
			Objective: true,
			Standard:  "近三年每完成一个同类服务项目得 2 分，最多 10 分，不限地域。以合同为准。",
		},
	}
}

// scoringTerms returns the scoring rules as they are published, for comparing them. was supplies an omitted
// deduction for consortia.
func (f Form) scoringTerms(was Form) string {
	if !f.isCompetitive() {
		return ""
	}
	f.ConsortiumDeduction = cmp.Or(f.ConsortiumDeduction, was.ConsortiumDeduction)
	objective := slicex.Map(f.Criteria, func(c purchases.Criterion) bool { return c.Objective && isScored(f.Channel) })
	return fmt.Sprint(f.scoringText(), f.standardsText(), objective)
}

// lateScoringDigest returns the value of Facts.Scoring. It leaves out the deduction for consortia, which a notice adds
// by itself.
func (f Form) lateScoringDigest() string {
	if !f.Has(LateScoring) || !f.hasOwnScoring() {
		return ""
	}
	f.ConsortiumDeduction = 0
	return purchases.Digest(f.scoringTerms(f))
}

// keepReviewedScoring puts the reviewed scoring rules into ch.form and derived if a correction of the
// invitation omits them.
func (ch *checker) keepReviewedScoring(derived map[string]any) map[string]any {
	f, was := ch.form, ch.Stored
	if f.Weight != 0 || f.Deduction != 0 || len(f.Criteria) > 0 {
		return derived
	}
	ch.form.Weight = was.Weight
	ch.form.Deduction = was.Deduction
	ch.form.Criteria = was.Criteria
	if was.Weight != 0 {
		derived = withValue(withValue(derived, "weight", was.Weight), "criteria", was.Criteria)
	}
	if was.Deduction != 0 {
		derived = withValue(derived, "deduction", was.Deduction)
	}
	return derived
}

// checkScoringAsReviewed blocks a correction of the invitation that would publish other scoring rules than
// the reviewed ones.
func (ch *checker) checkScoringAsReviewed() {
	if !ch.form.Has(LateScoring) && ch.form.scoringTerms(ch.Stored) != ch.Stored.scoringTerms(ch.Stored) {
		ch.Block("purchase.scoring_reviewed", ch.scoringField(),
			"评审办法已通过审查。如需修改，请在办件页点击「更正」，经审查小组确认后，系统发布更正公告（%s第三十四条）",
			lawNeed)
	}
}

// briefOfReview returns the factors with their standards, and the conditions that may keep suppliers out.
func (f Form) briefOfReview() hook.Brief {
	b := hook.Brief{Findings: f.findBarriers()}
	if !isScored(f.Channel) || len(f.Criteria) == 0 {
		return b
	}

	table := hook.BriefTable{
		Title: "评审办法",
		Columns: []hook.BriefColumn{
			{Title: "评审因素", Main: true},
			{Title: "分值", Numeric: true},
			{Title: "评分标准"},
		},
	}

	table.AddRow("价格", fmt.Sprint(f.Weight), "按公式计算，评审价最低的得满分")
	for _, c := range f.Criteria {
		table.AddRow(c.Name, fmt.Sprint(c.Most), cmp.Or(c.Standard, "未填写"))
	}
	b.AddTable(table)
	return b
}
