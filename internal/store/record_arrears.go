package store

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// noteArrears lists the arrears of a payment that is entered, or gets its true day, after its case has adopted a new
// standard. A rebuild of the read tables leaves them unchanged.
func (o *outbox) noteArrears(f *projection.Fold, appended []procedure.Event) error {
	if !slices.ContainsFunc(appended, namesEarlierDay) {
		return nil
	}
	p, err := o.reader.ProcedureOfCase(o.tx, f.Doc)
	if p == nil || p.Definition == "" || !slices.ContainsFunc(p.Stages, procedure.Stage.CanPay) {
		return err
	}
	events, err := o.readMoneyEvents(f.Doc.Number, appended)
	if err != nil {
		return err
	}

	var added record.Arrears
	add := func(a procedure.Arrear) {
		added.Add(record.OpenArrear{Arrear: a, Case: f.Doc.Number, Since: appended[0].At})
	}
	earlier := slicex.Filter(events, func(e procedure.Event) bool { return e.Seq < appended[0].Seq })
	for _, listed := range listArrears(*p, earlier) {
		listed.Was, listed.Is = listed.Is, listed.Was
		add(listed)
	}
	for _, due := range listArrears(*p, events) {
		add(due)
	}
	if len(added) == 0 {
		return nil
	}

	m, err := readMigration(db.ForUpdate(o.tx), p.Kind)
	if err != nil {
		return err
	}
	for _, a := range added {
		m.Arrears.Add(a)
	}
	return saveMigration(o.tx, m)
}

// namesEarlierDay reports whether an event is a backdated answer, or corrects the day of one.
func namesEarlierDay(e procedure.Event) bool {
	if corrected, isCorrection := e.AsCorrectedOpinion(); isCorrection {
		return corrected.Day != nil
	}

	var answer struct{ Happened *procedure.Happened }
	return e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &answer) == nil && answer.Happened != nil
}

func listArrears(p procedure.Procedure, stored []procedure.Event) []procedure.Arrear {
	events := procedure.Restate(stored)
	return slicex.FlatMap(money.ListPaid(p, events, calendar.Date{}), func(paid money.Paid) []procedure.Arrear {
		return paid.ListArrears(events)
	})
}
