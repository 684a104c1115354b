package formdiff

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file decides which differences between two versions of a case's form are shown to reviewers as changes. Lowering
// the amount from 8,000 to 6,000 yuan is a change. Entering the day of the payment when one pays is not: the form is
// meant to fill up as the case goes on.
//
// A stage is one step of a procedure, such as the payment. A stage asks for the fields that are first filled in there
// (Stage.Asks), and may be allowed to write others (Stage.Writes). A case can reach a stage several times, and each
// time is a round. A version of the form comes from the answer to a stage's task, or from a correction (更正), which
// mends a mistake in an earlier entry. A procedure is either built in, or defined as data by a district.

// listReplacedFields returns the sorted names of the fields that version has changed. before holds the fields of the
// previous version, and after those of version itself.
func (c Comparer) listReplacedFields(version record.FormVersion, before, after map[string]json.RawMessage) []string {
	stage, _ := c.Proc.Stage(version.Stage)
	edit := formEdit{comparer: c, version: version, stage: stage}

	inEitherVersion := map[string]json.RawMessage{}
	maps.Copy(inEitherVersion, before)
	maps.Copy(inEitherVersion, after)
	fields := slices.Sorted(maps.Keys(inEitherVersion))

	return slices.DeleteFunc(fields, func(field string) bool {
		return !edit.countsAsChange(field, before[field], after[field])
	})
}

// formEdit is the answer or the correction that has produced one version of a case's form.
type formEdit struct {
	comparer Comparer
	version  record.FormVersion
	stage    procedure.Stage // the stage that was answered; the zero value if the version names none
}

// countsAsChange reports whether the edit has changed a field. before or after is nil if the field is empty in that
// version. The first rule that applies decides.
func (e formEdit) countsAsChange(field string, before, after json.RawMessage) bool {
	wasEmpty := before == nil
	isCleared := after == nil
	isAskedHere := slices.Contains(e.stage.Asks, field)

	switch {
	case e.comparer.Proc.SaysTheSame(field, before, after):
		// The set of communities A and B is the same as that of B and A.
		return false

	case e.isComputedByBuiltInProcedure(field):
		return false

	case e.version.Correction:
		// A correction says that the form was wrong, even if it only adds a telephone number that was left out.
		return true

	case isTableOfAnswers(field):
		return false

	case isCleared && e.isEnteredAfreshAtAnotherStage(field):
		return false

	case e.stage.Optional:
		// The case does not wait for such a stage. Somebody answers it only if the need arises, as to move an election
		// from 10 May to 17 May, so all that he enters is news.
		return true

	case e.mayReviseApplication():
		// Adding a condition that the application lacked is a change. Filling in the stage's own empty field is not.
		fillsInOwnField := wasEmpty && isAskedHere
		return !fillsInOwnField

	case wasEmpty:
		// An ordinary answer fills in an empty field, such as the number of the voucher at a payment.
		return false

	case isAskedHere:
		// The application may have proposed a value. The stage's first answer settles it, which is no change.
		return e.replacesEarlierRound()

	default:
		// An ordinary answer overwrites a value from elsewhere, such as the applicant's 8,000 yuan with 6,000.
		return true
	}
}

// isComputedByBuiltInProcedure reports whether a built-in procedure derives the field, so that no person has changed
// it. Such a procedure keeps working values in the form. For example, the day of a purchase's next payment moves on
// with each payment, although nobody has revised anything.
//
// A district's own procedure computes a field by a formula from other fields, such as a total from a price and a
// quantity. That total changes because somebody has changed what he entered, so it is compared like any other field.
func (e formEdit) isComputedByBuiltInProcedure(field string) bool {
	return e.isProcedureBuiltIn() && slices.Contains(e.comparer.Proc.Computed, field)
}

// isProcedureBuiltIn reports whether the case's procedure is written in Go, as the purchase is, and not defined as data
// by a district.
func (e formEdit) isProcedureBuiltIn() bool {
	return e.comparer.Proc.Definition == "" // Definition is the hash of a district's data
}

// isTableOfAnswers reports whether the field collects one row from each unit or for each period. When the third of five
// communities reports its figures, the table grows by a row, but nobody's figures have changed.
func isTableOfAnswers(field string) bool {
	return strings.HasPrefix(field, procedure.TablePrefix)
}

// isEnteredAfreshAtAnotherStage reports whether the field belongs only to another stage, which begins each of its
// rounds with empty fields (Stage.Anew).
//
// For example, the stage "bid opening" records the bidders A and B. The tender fails, and the case goes back to the
// stage that announces it. When the buyer answers that stage again, the server empties the field of bidders, ready for
// the second opening. A and B did still bid at the first one, so their removal is no change.
func (e formEdit) isEnteredAfreshAtAnotherStage(field string) bool {
	belongsToThisStage := slices.Contains(e.stage.Asks, field) || slices.Contains(e.stage.Writes, field)
	if belongsToThisStage {
		return false
	}

	return slices.ContainsFunc(e.comparer.Proc.Stages, func(other procedure.Stage) bool {
		return other.Anew && slices.Contains(other.Asks, field)
	})
}

// mayReviseApplication reports whether the stage decides on the application, as a meeting does that grants 6,000 of the
// 8,000 yuan requested, or lets the applicant submit it again after a reviewer has returned it.
func (e formEdit) mayReviseApplication() bool {
	return e.stage.Decides || e.stage.RewritesApplication()
}

// replacesEarlierRound reports whether the answer overwrites what an earlier round of the same stage has entered. If an
// estimate of 8,000 yuan is sent back and the second round enters 6,000, the estimate has changed.
//
// The exception is a built-in stage whose rounds begin with empty fields (Stage.Anew). Its author has set Anew because
// a second round records another occasion: 15 people at a second meeting do not change that 9 came to the first.
//
// In a district's own procedure, Anew does not tell that. It is set automatically on the stages that ask for fields,
// even on the one with the estimate. So a second round there is taken to replace the first.
func (e formEdit) replacesEarlierRound() bool {
	recordsAnotherOccasion := e.stage.Anew && e.isProcedureBuiltIn()
	return e.wasStageRepeated() && !recordsAnotherOccasion
}

// wasStageRepeated reports whether the stage had reached its second round, or a later one, when the version was made.
// A second round that opened on 15 October does not count for a version of 14 October.
//
// It looks at both the tasks and the recorded rounds, because the loaded case may lack the tasks of a round that a
// later round has superseded.
func (e formEdit) wasStageRepeated() bool {
	isTaskOfRepeat := func(task record.Task) bool {
		return task.Stage == e.version.Stage && task.Round > 1 && !task.OpenedAt.After(e.version.At)
	}
	isRepeat := func(round record.Stage) bool {
		return round.Stage == e.version.Stage && round.Round > 1 && !round.Entered.After(e.version.At)
	}
	return slices.ContainsFunc(e.comparer.Tasks, isTaskOfRepeat) || slices.ContainsFunc(e.comparer.Stages, isRepeat)
}
