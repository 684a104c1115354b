package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
)

// A table in a form may list people from a voters' roll (procedure.RollNames), whom only readers of that roll may
// see. For other users this file replaces the names by their number, and restores them when such a user submits the
// form.

// tableRow is a row of a table in a form.
type tableRow map[string]json.RawMessage

// readTable returns the rows of a table; none if the form does not have it, or has something else in its place.
func readTable(form json.RawMessage, table string) (rows []tableRow) {
	if json.Unmarshal(DecodeFields(form)[table], &rows) != nil {
		return nil
	}
	return rows
}

// withTable returns a form with other rows in a table that it has.
func withTable(form json.RawMessage, table string, rows []tableRow) json.RawMessage {
	// readTable has decoded both
	edited, _ := editMembers(form, func(field string, value json.RawMessage) (json.RawMessage, error) {
		if field == table {
			return json.Marshal(rows)
		}
		return value, nil
	})
	return edited
}

func (r tableRow) names(c procedure.RollNames) (names []string) {
	var single string
	if json.Unmarshal(r[c.Column], &single) == nil && single != "" {
		return []string{single}
	}
	_ = json.Unmarshal(r[c.Column], &names) // an absent column has none
	return names
}

// count returns the number that stands in for the names of a row.
func (r tableRow) count(c procedure.RollNames) json.RawMessage {
	var typed int
	_ = json.Unmarshal(r[c.Count], &typed) // an absent number is zero
	count, _ := json.Marshal(max(typed, len(r.names(c))))
	return count
}

// hasSameName reports whether two rows are about one thing or person. Numbers on the roll tell namesakes apart.
func (r tableRow) hasSameName(other tableRow) bool {
	areNamesakes := r["no"] != nil && other["no"] != nil && !jsontree.IsSameJSON(r["no"], other["no"])
	return jsontree.IsSameJSON(r["name"], other["name"]) && !areNamesakes
}

// listNames returns the names in some columns of a form.
func listNames(form json.RawMessage, columns []procedure.RollNames) (names []string) {
	for _, c := range columns {
		for _, row := range readTable(form, c.Table) {
			names = append(names, row.names(c)...)
		}
	}
	return names
}

// withoutNames returns a form in which the names in some columns are replaced by their number. A form without
// any stays as it is.
func withoutNames(form json.RawMessage, columns []procedure.RollNames) json.RawMessage {
	for _, c := range columns {
		rows := readTable(form, c.Table)
		changed := false
		for _, row := range rows {
			if len(row.names(c)) == 0 {
				continue
			}
			if c.Count != "" {
				row[c.Count] = row.count(c)
			}
			delete(row, c.Column)
			changed = true
		}
		if changed {
			form = withTable(form, c.Table, rows)
		}
	}
	return form
}

// versionsWithoutNames returns copies of a form's versions without the names in some columns. Those that had any
// lose their hashes.
func versionsWithoutNames(versions []record.FormVersion, columns []procedure.RollNames) []record.FormVersion {
	versions = slices.Clone(versions)
	for i, v := range versions {
		versions[i].Form, versions[i].FormHash = hashedWithoutNames(v.Form, v.FormHash, columns)
	}
	return versions
}

// hashedWithoutNames is withoutNames for a form with its hash, which is left out if it covers a name.
func hashedWithoutNames(form json.RawMessage, hash string, columns []procedure.RollNames) (json.RawMessage, string) {
	if len(listNames(form, columns)) == 0 {
		return form, hash
	}
	return withoutNames(form, columns), ""
}

// RestoreNames puts the names that withoutNames has hidden back into the submitted form sent. The user can thus add
// names to a row, but can remove them only by removing the whole row.
func RestoreNames(stored, sent json.RawMessage, columns []procedure.RollNames) json.RawMessage {
	for _, c := range columns {
		before, rows := readTable(stored, c.Table), readTable(sent, c.Table)
		changed := false
		for i, row := range rows {
			was := findStoredRow(before, rows, i, c)
			if row == nil || len(was.names(c)) == 0 {
				continue
			}
			row.restore(was, c)
			changed = true
		}

		if changed {
			sent = withTable(sent, c.Table, rows)
		}
	}
	return sent
}

// restore puts the cell of the stored row was back into r. A single text that the user has sent replaces the old one.
func (r tableRow) restore(was tableRow, c procedure.RollNames) {
	if c.Count == "" {
		if len(r.names(c)) == 0 {
			r[c.Column] = was[c.Column]
		}
		return
	}

	if jsontree.IsSameJSON(r[c.Count], was.count(c)) {
		delete(r, c.Count)
		if typed := was[c.Count]; typed != nil {
			r[c.Count] = typed
		}
	}
	r[c.Column], _ = json.Marshal(record.AppendOnce(was.names(c), r.names(c)...)) // strings cannot fail
}

// findStoredRow returns the stored row that corresponds to sent[i], or nil for a new row. That is the row with the same
// name. Failing that, it is the row at the same index, if no sent row has its name and sent[i] still has a count
// or its number on the roll.
func findStoredRow(stored, sent []tableRow, i int, c procedure.RollNames) tableRow {
	if i < len(stored) && sent[i].hasSameName(stored[i]) {
		return stored[i]
	}
	if at := slices.IndexFunc(stored, sent[i].hasSameName); at >= 0 {
		return stored[at]
	}
	if i >= len(stored) || slices.ContainsFunc(sent, stored[i].hasSameName) {
		return nil
	}

	hasSameNumber := sent[i]["no"] != nil && jsontree.IsSameJSON(sent[i]["no"], stored[i]["no"])
	if sent[i][c.Count] != nil || hasSameNumber {
		return stored[i]
	}
	return nil
}

// MaskNames returns found without the messages that quote a name which is withheld from the user in the form stored.
func (loaded Loaded) MaskNames(found []procedure.Finding, stored json.RawMessage) []procedure.Finding {
	found = slices.Clone(found)
	for _, c := range loaded.Withheld.Names {
		names := listNames(stored, []procedure.RollNames{c})
		for i, f := range found {
			quotes := func(numbered string) bool {
				name, _, _ := strings.Cut(numbered, "（")
				return strings.Contains(f.Message, name)
			}
			if slices.Contains(c.Codes, f.Code) && slices.ContainsFunc(names, quotes) {
				found[i].Message = "所填内容与选民姓名不符。您无权查看该姓名，请与选举委员会核对"
			}
		}
	}
	return found
}

// maskRefusal is MaskNames for the refusal of a form that was checked with another person's rights.
func (s *Service) maskRefusal(ctx context.Context, loaded Loaded, refusal error) error {
	no := procedure.AsError(refusal)
	if no == nil || len(loaded.Withheld.Names) == 0 {
		return refusal
	}
	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return err
	}
	found := RefusalAsFindings(no)
	masked := loaded.MaskNames(found, stored)
	if slices.EqualFunc(found, masked, func(a, b procedure.Finding) bool { return a.Message == b.Message }) {
		return refusal
	}
	return BlockedFilingError(hook.Check{Findings: masked})
}

// RefusalAsFindings returns a refusal as blocking findings, one for each field that it names.
func RefusalAsFindings(no *procedure.Error) (found procedure.Findings) {
	for _, f := range no.Fields {
		found.Block(f.Code, strings.TrimPrefix(strings.TrimPrefix(f.Path, "form"), "."), "%s", f.Message)
	}
	if len(found) == 0 {
		found.Block(no.Code, "", "%s", no.Message)
	}
	return found
}
