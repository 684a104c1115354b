package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// This file stores the versions of a district's rules: its own choices among the legal periods and limits.

// CodeRulesStale refuses a change that was made to an earlier version of a district's rules.
const CodeRulesStale = "rules.stale"

type ruleVersionRow struct {
	District  string `gorm:"primaryKey"`
	Version   int    `gorm:"primaryKey;autoIncrement:false"`
	Body      string
	Reason    string
	ByName    string
	Confirmed string
	At        int64
}

func (ruleVersionRow) TableName() string { return "rule_versions" }

func (r ruleVersionRow) version() (record.RuleVersion, error) {
	own, err := db.Decode[rules.District](r.Body)
	return record.RuleVersion{
		District:  r.District,
		Version:   r.Version,
		Rules:     own,
		Reason:    r.Reason,
		By:        r.ByName,
		Confirmed: r.Confirmed,
		At:        db.Moment(r.At),
	}, err
}

// RuleVersions returns at most limit versions of a district's rules, newest first.
func (r *Reader) RuleVersions(ctx context.Context, district string, limit int) ([]record.RuleVersion, error) {
	q := r.db.Read(ctx).Where("district = ?", district).Order("version DESC").Limit(limit)
	return db.List(q, "the rules of "+district, ruleVersionRow.version)
}

// DistrictRules returns the rules in force in a district; the zero value if it has changed none.
func (r *Reader) DistrictRules(ctx context.Context, district string) (rules.District, error) {
	newest, err := r.RuleVersions(ctx, district, 1)
	if err != nil || len(newest) == 0 {
		return rules.District{}, err
	}
	return newest[0].Rules, nil
}

// AddRuleVersion stores v with the reason, names and time of the confirmed proposal p. It returns CodeRulesStale if
// v.Version exists.
func AddRuleVersion(tx *gorm.DB, v record.RuleVersion, p ops.Proposal) error {
	body, err := db.Encode(v.Rules)
	if err != nil {
		return err
	}

	row := ruleVersionRow{
		District:  v.District,
		Version:   v.Version,
		Body:      body,
		Reason:    p.Reason,
		ByName:    p.ByName,
		Confirmed: p.Named,
		At:        db.Micros(*p.Decided),
	}

	made := db.Once(tx).Create(&row)
	return db.RequireChange(made, "store the rules of "+v.District,
		db.Conflict(CodeRulesStale, "本区规则在提交后已变更。请选择「不同意」，由系统管理员基于现行版本重新提交"))
}
