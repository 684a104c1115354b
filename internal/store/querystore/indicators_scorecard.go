package querystore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type scorecardRow struct {
	District string `gorm:"primaryKey"`
	Version  int64
	Body     string
}

func (scorecardRow) TableName() string { return "indicator_sheets" }

// Scorecard returns a district's scorecard, or the default.
func (r *Reader) Scorecard(ctx context.Context, district string) (indicators.Scorecard, error) {
	var row scorecardRow
	if err := r.db.Read(ctx).Where("district = ?", district).Limit(1).Find(&row).Error; err != nil {
		return indicators.Scorecard{}, fmt.Errorf("read the indicator sheet: %w", err)
	}
	if row.Version == 0 {
		return indicators.Default(district), nil
	}
	systems, err := db.Decode[[]indicators.System](row.Body)
	return indicators.Scorecard{Version: row.Version, Systems: systems}, err
}

// SaveScorecard stores the next version of a district's indicators and audits the changes. It returns
// indicators.CodeMoved if scorecard.Version is not the stored one.
func (s *Store) SaveScorecard(
	ctx context.Context, district record.Unit, scorecard indicators.Scorecard, changes []record.AuditChange,
) error {
	body, err := db.Encode(scorecard.Systems)
	if err != nil {
		return err
	}

	row := scorecardRow{District: district.Code, Version: scorecard.Version + 1, Body: body}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var written *gorm.DB
		if scorecard.Version == 0 {
			written = db.Once(tx, "district").Create(&row)
		} else {
			written = tx.Model(&scorecardRow{}).
				Where("district = ? AND version = ?", district.Code, scorecard.Version).
				Updates(map[string]any{"version": row.Version, "body": body})
		}

		err := db.RequireChange(written, "save the indicator sheet",
			db.Conflict(indicators.CodeMoved, "指标已被他人修改，您的修改未保存。请刷新页面后重新修改。"))
		if err != nil {
			return err
		}

		return store.Audit(tx, record.AuditEntry{
			Kind:    record.AuditIndicators,
			What:    "修改指标",
			Thing:   district.Code,
			Name:    district.Name,
			Area:    district.Path,
			Changes: changes,
		})
	})
}

// JoinIndicators copies the joining street's indicators to the district, unless the district has set its own.
func JoinIndicators(o *store.Reorganiser) error {
	var rows []scorecardRow
	if err := o.TX.Where("district = ?", o.Unit).Find(&rows).Error; err != nil || len(rows) == 0 {
		return err
	}
	rows[0].District = o.To
	result := db.Once(o.TX, "district").Create(&rows[0])
	if result.RowsAffected > 0 {
		o.AddEffect("区里还没有设定指标，沿用街道的。")
	} else {
		o.AddEffect("以后用区里的指标。")
	}
	return result.Error
}
