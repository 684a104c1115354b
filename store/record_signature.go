package store

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// signature is what the recorder adds to a notice whose issuer was renamed or merged while the case ran. The workflow knows the names of
// the filing day only.
type signature struct {
	Signed string `json:"signed"`
}

// signAnew adds the present name of its issuer to a notice, if that name has changed since the case began.
func signAnew(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var n procedure.Posted
	if json.Unmarshal(e.Data, &n) != nil || n.Signed == "" {
		return nil
	}
	units, err := readUnits(tx.Where("district = (SELECT units.district FROM cases JOIN units ON units.code = cases.unit WHERE cases.number = ?)", e.Case))
	if err != nil || !slices.ContainsFunc(units, func(u record.Unit) bool { return len(u.Former) > 0 }) {
		return err
	}
	begun, err := earlier(tx, e.Case, procedure.CaseStarted, before)
	if err != nil || len(begun) == 0 {
		return err
	}
	var issuer record.Unit
	was := ""
	for _, u := range units {
		if name := u.NameAt(begun[0].At); len(name) > len(was) && strings.HasPrefix(n.Signed, name) {
			issuer, was = u, name
		}
	}
	body := strings.TrimPrefix(n.Signed, was)
	// An election committee is chosen by the merged community, and does not become its successor's.
	if i := slices.IndexFunc(units, func(u record.Unit) bool { return u.Code == issuer.MergedInto }); i >= 0 && !strings.Contains(body, "选举委员会") {
		issuer = units[i]
	}
	if issuer.Name == was {
		return nil
	}
	if e.Fields, err = json.Marshal(signature{issuer.Name + body}); err != nil {
		return fmt.Errorf("sign the notice: %w", err)
	}
	return nil
}
