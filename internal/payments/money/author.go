package money

import (
	"bytes"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file keeps people from approving amounts or payees that they entered themselves. It tracks who wrote each
// value, and decides from which approval stages that person is barred (recused).

// Author is somebody who has written the value that a money field has now.
type Author struct {
	By           procedure.Actor
	Field        string
	At           time.Time
	Stage        string // empty for the filing and for a correction
	HasCorrected bool
}

// Users returns who has sent the value, whom he has represented, and who has drafted it for him.
func (a Author) Users() []string {
	return slices.DeleteFunc([]string{a.By.User, a.By.For, a.By.Preparer}, func(user string) bool { return user == "" })
}

// IsRecusedFrom reports whether a stage approves the author's value. A stage that he could answer as an applicant is
// only a first check: he may do it, and his consent counts for nothing.
func (a Author) IsRecusedFrom(p procedure.Procedure, s procedure.Stage) bool {
	isApproval := s.IsApprovalOf(a.Field) && p.ExcludesApplicant(s, a.By.Role)
	return a.By.IsStaff() && isApproval && !a.decidesAt(s) && !a.entersAfter(p, s)
}

// decidesAt reports whether the author has written the value as the holder of a stage that is there to set it.
func (a Author) decidesAt(s procedure.Stage) bool {
	isHolder := a.Stage == s.Name || (a.HasCorrected && a.By.Role == s.Seat.Role)
	return isHolder && slices.Contains(slices.Concat(s.Asks, s.Writes), a.Field)
}

// entersAfter reports whether the author's post has the stage s before the value is entered. A return or the next
// period leads back to it.
func (a Author) entersAfter(p procedure.Procedure, s procedure.Stage) bool {
	table, _ := slicex.Find(p.Tables, func(t procedure.Table) bool { return t.Name == a.Field })
	asking := slices.IndexFunc(p.Stages, func(o procedure.Stage) bool {
		return o.Name == table.Stage || slices.Contains(o.Asks, a.Field)
	})
	place := slices.IndexFunc(p.Stages, func(o procedure.Stage) bool { return o.Name == s.Name })
	return a.By.Role == s.Seat.Role && place <= asking
}

// IsSamePerson reports whether two acts have a person in common, who has acted or was represented.
func IsSamePerson(a, b procedure.Actor) bool {
	isInB := func(user string) bool { return user != "" && (user == b.User || user == b.For) }
	return isInB(a.User) || isInB(a.For)
}

// HasOtherThan reports whether one of the approvers is another person than the payer.
func HasOtherThan(approvers []procedure.Actor, payer procedure.Actor) bool {
	return slices.ContainsFunc(approvers, func(a procedure.Actor) bool { return !IsSamePerson(a, payer) })
}

// replaceAuthor notes who has changed a field. A table keeps its earlier authors, whose rows may still stand.
func (t *Trail) replaceAuthor(a Author) {
	if isTable := bytes.HasPrefix(t.form[a.Field], []byte("[")); !isTable {
		t.Authors = slices.DeleteFunc(t.Authors, func(o Author) bool { return o.Field == a.Field })
	}
	t.addAuthor(a)
}

func (t *Trail) addAuthor(a Author) {
	t.Authors = slices.DeleteFunc(t.Authors, func(o Author) bool {
		return o.Field == a.Field && o.By == a.By && o.Stage == a.Stage
	})
	t.Authors = append(t.Authors, a)
}

// hasWritten reports whether somebody who consents at a stage is an author of a field.
func (t *Trail) hasWritten(by procedure.Actor, field string, at procedure.Stage) bool {
	return slices.ContainsFunc(t.Authors, func(a Author) bool {
		isAuthor := slices.Contains(a.Users(), by.User) || slices.Contains(a.Users(), by.For)
		isDecider := a.decidesAt(at) && t.isSetAt(at, a.Field) && !IsSamePerson(t.filer, by)
		return isAuthor && !isDecider && slices.Contains(t.sourcesOf(field), a.Field)
	})
}
