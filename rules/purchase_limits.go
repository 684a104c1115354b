package rules

import (
	"fmt"
	"time"
)

// This file has the two amounts that decide how a government office must buy: the limit from which procurement law
// applies, and the threshold from which an open tender is required. They differ by province.

// Level is the level of government whose budget pays for a purchase.
type Level string

// The levels. A street office buys with the money of its county or district.
const (
	ProvinceLevel Level = "province"
	CityLevel     Level = "city"
	CountyLevel   Level = "county"
)

// Limits are the procurement thresholds of one province from one day on.
type Limits struct {
	Province  string       `json:"province"` // empty: the national guide, for provinces whose own figures are not here
	Level     Level        `json:"level"`
	Kind      PurchaseKind `json:"kind"`
	ValidFrom string       `json:"valid_from"` // 2006-01-02
	Limit     int64        `json:"limit"`      // 采购限额, in yuan: from here on it is 政府采购
	Tender    int64        `json:"tender"`     // 公开招标数额标准, in yuan
	Source    Source       `json:"source"`
}

// PurchaseLimits returns the embedded table of procurement thresholds, for all provinces, budget levels and kinds.
func PurchaseLimits() ([]Limits, error) {
	raw, err := data.ReadFile("data/limits/purchase.json")
	if err != nil {
		return nil, fmt.Errorf("rules: purchase limits: %w", err)
	}
	var all []Limits
	if err := decodeStrict(raw, &all); err != nil {
		return nil, fmt.Errorf("rules: purchase limits: %w", err)
	}
	return all, nil
}

// FindLimits returns the limits of a province, a level and a kind that are in force on a day (2006-01-02): the
// province's own, else the national guide. It refuses when there are none.
func FindLimits(all []Limits, province string, level Level, kind PurchaseKind, day string) (Limits, error) {
	if _, err := fiscalYear(day); err != nil {
		return Limits{}, err
	}

	var found Limits
	for _, l := range all {
		if l.Level != level || l.Kind != kind || l.ValidFrom > day || (l.Province != "" && l.Province != province) {
			continue
		}
		own, had := l.Province != "", found.Province != ""
		if (own && !had) || (own == had && l.ValidFrom > found.ValidFrom) {
			found = l
		}
	}

	if found.Tender == 0 {
		return Limits{}, newError(CodePurchaseLimits,
			"未找到%s%s在 %s 适用的采购限额标准，请先录入本省公布的数额（%s第七条、第八条）",
			province, kind.Label(), day, lawProcurement)
	}

	return found, nil
}

// fiscalYear returns the fiscal year of a day, which is its calendar year.
func fiscalYear(day string) (int, error) {
	at, err := time.Parse(time.DateOnly, day)
	if err != nil {
		return 0, newError(CodePurchaseDay, "日期 %.20q 无效", day)
	}
	return at.Year(), nil
}
