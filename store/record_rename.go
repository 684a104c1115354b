package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// renameUnits adds a procedure.Renaming to a notice that names units which were renamed or merged since its case began.
func renameUnits(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var n procedure.Posted
	if json.Unmarshal(e.Data, &n) != nil {
		return nil
	}
	units, err := readUnits(tx.Where("district = (SELECT units.district FROM cases JOIN units ON units.code = cases.unit WHERE cases.number = ?)", e.Case))
	if err != nil || !slices.ContainsFunc(units, func(u record.Unit) bool { return len(u.Former) > 0 }) {
		return err
	}
	past, err := earlierOf(tx, e.Case, before, procedure.CaseStarted, procedure.TaskAnswered)
	if err != nil || len(past) == 0 {
		return err
	}
	var filing filingRow
	if err := tx.Where("case_number = ?", e.Case).Limit(1).Find(&filing).Error; err != nil {
		return fmt.Errorf("read the filing: %w", err)
	}
	var form any
	_ = json.Unmarshal(corrected(filing.Form, past), &form) // a case without a form has no typed texts
	rename := renamer(units, past[0].At, textsOf(form))
	changed := func(old, now string) string {
		if old == now {
			return ""
		}
		return now
	}
	anew := func(text string) string { return changed(text, rename.Replace(text)) }
	r := procedure.Renaming{Title: anew(n.Title), Text: anew(n.Text), Series: anew(n.Series), Subject: anew(n.Subject),
		Signed: changed(n.Signed, bySuccessor(rename.Replace(n.Signed), units))}
	if r == (procedure.Renaming{}) {
		return nil
	}
	if e.Fields, err = json.Marshal(r); err != nil {
		return fmt.Errorf("rename the units of the notice: %w", err)
	}
	return nil
}

// renamer replaces the names that units have had since a moment by their present ones. It leaves alone what merely contains such a name:
// the name of another unit, and the typed texts, which may be an address, a supplier or the very question of a vote.
func renamer(units []record.Unit, since time.Time, typed []string) *strings.Replacer {
	names := map[string]string{}
	for _, u := range units {
		names[u.Name] = u.Name
	}
	const office = "办事处" // notices name a street without it
	for _, u := range units {
		for _, f := range u.Former {
			if f.Name != u.Name && !f.Until.Before(since) {
				names[strings.TrimSuffix(f.Name, office)] = strings.TrimSuffix(u.Name, office)
				names[f.Name] = u.Name
			}
		}
	}
	old := slices.DeleteFunc(slices.Collect(maps.Keys(names)), func(name string) bool { return names[name] == name })
	for _, text := range typed {
		if _, isName := names[text]; !isName && slices.ContainsFunc(old, func(name string) bool { return strings.Contains(text, name) }) {
			names[text] = text
		}
	}
	var pairs []string
	for _, name := range slices.SortedFunc(maps.Keys(names), func(a, b string) int { return cmp.Compare(len(b), len(a)) }) { // the longest match wins
		pairs = append(pairs, name, names[name])
	}
	return strings.NewReplacer(pairs...)
}

// textsOf returns the strings of a decoded JSON value, without surrounding space and a final full stop, which notices may drop.
func textsOf(v any) (texts []string) {
	switch v := v.(type) {
	case string:
		return []string{strings.TrimSuffix(strings.TrimSpace(v), "。")}
	case map[string]any:
		return textsOf(slices.Collect(maps.Values(v)))
	case []any:
		for _, member := range v {
			texts = append(texts, textsOf(member)...)
		}
	}
	return texts
}

// bySuccessor returns a signature with the successor in the place of a merged unit. An election committee is chosen by the merged
// community, and does not become its successor's.
func bySuccessor(signed string, units []record.Unit) string {
	var issuer record.Unit
	for _, u := range units {
		if strings.HasPrefix(signed, u.Name) && (len(u.Name) > len(issuer.Name) || u.Name == issuer.Name && u.MergedInto == "") {
			issuer = u
		}
	}
	body := strings.TrimPrefix(signed, issuer.Name)
	if i := slices.IndexFunc(units, func(u record.Unit) bool { return u.Code == issuer.MergedInto }); i >= 0 && !strings.Contains(body, "选举委员会") {
		return units[i].Name + body
	}
	return signed
}
