package purchase

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Origin names the purchase that a case continues, as one of its lots or as a renewal of its contract.
type Origin struct {
	Case  string `json:"case"`
	Title string `json:"title"`
	Lot   int    `json:"lot,omitempty"` // from 1
	// Of a renewal: which year of the service it is, from 2; the case that awarded the first contract; the first day of that contract.
	Year    int           `json:"year,omitempty"`
	Awarded string        `json:"awarded,omitempty"`
	Since   calendar.Date `json:"since,omitzero"`
}

// The keys of the children of a purchase (procedure.Parent.Key).
const (
	LotKey     = "lot-%d"     // the number of the lot
	RenewalKey = "renewal-%d" // the number of the attempt
)

// lotOf is the number of the lot that a child's key names; 0: the child is no lot.
func lotOf(key string) (n int) {
	_, _ = fmt.Sscanf(key, LotKey, &n)
	return n
}

// ChildForm is part of procedure.Intake. A child keeps what was settled before the notice. A lot gets the rest with the repeated notice.
func (i intake) ChildForm(ctx context.Context, parent procedure.Parent) (json.RawMessage, procedure.Rules, error) {
	r, err := i.record(ctx, parent.Case)
	if err != nil {
		return nil, nil, err
	}
	keep := slices.Concat(Procedure().Writable(""), Need.Asks, []string{"origin"})
	var child Form
	if n := lotOf(parent.Key); n > 0 && n <= len(r.Form.Lots) {
		child = r.Form.LotForm(n)
	} else if child, err = i.renewalForm(ctx, r); err == nil {
		keep = append(keep, "bidders", "offers", "awardee")
	} else {
		return nil, nil, err
	}
	child.Origin.Case = parent.Case
	fields, err := fieldsOf(child)
	if err != nil {
		return nil, nil, err
	}
	maps.DeleteFunc(fields, func(name string, _ json.RawMessage) bool { return !slices.Contains(keep, name) })
	raw, err := json.Marshal(fields)
	return raw, r.History.Pinned, err
}

// RepeatedForm is part of procedure.Intake. A correction brings only what it has changed, so that a lot keeps its own corrections, and
// it never brings the closing of a lot forward that was postponed by itself.
func (i intake) RepeatedForm(ctx context.Context, rep procedure.Repetition) (json.RawMessage, error) {
	parent, err := i.record(ctx, rep.AsOf.Case)
	if err != nil {
		return nil, err
	}
	lot, err := i.record(ctx, rep.Child)
	if err != nil || !lot.Filed.State.Open() || slices.ContainsFunc(lot.Events, entersRestart) {
		return nil, err
	}
	if _, published := lot.History.Days[Start]; published && rep.Stage == Invitation.Name {
		return nil, nil
	}
	after, before := parent.Form.LotForm(lot.Form.Origin.Lot), lot.Form
	if rep.Stage == Change.Name {
		was, err := formBefore(parent.Events, rep.AsOf.Command)
		if err != nil {
			return nil, err
		}
		before = was.LotForm(lot.Form.Origin.Lot)
		if closing := lot.Form.closingKey(); closing > before.closingKey() && closing > after.closingKey() {
			after.Open, after.OpenAt = before.Open, before.OpenAt
		} else {
			before.Open, before.OpenAt = lot.Form.Open, lot.Form.OpenAt
		}
		before.Change, before.ChangeWas = lot.Form.Change, lot.Form.ChangeWas
		if parent.Form.correctsOtherLot(lot.Form.Origin.Lot) {
			after.ChangeWas, after.Change = "", "更正的是其他采购包的需求，本包的需求不变。"
		}
	}
	return withChanges(lot.Filed.Form, before, after, Procedure().Writable(rep.Stage))
}

// closingKey orders the moments at which offers close.
func (f Form) closingKey() string { return f.Open.String() + f.OpenAt }

func entersRestart(e procedure.Event) bool {
	var p procedure.Entered
	return e.Type == procedure.StageEntered && json.Unmarshal(e.Data, &p) == nil && p.Stage == Again.Name
}

// formBefore is the form as the last answer before a command has left it.
func formBefore(events []procedure.Event, command string) (Form, error) {
	var raw json.RawMessage
	for _, e := range events {
		if e.Command == command {
			break
		}
		var p procedure.Answered
		if e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &p) == nil && p.Amends != nil {
			raw = e.Fields
		}
	}
	return Parse(raw)
}

// withChanges gives a form those of some fields that differ between two others.
func withChanges(form json.RawMessage, before, after Form, names []string) (json.RawMessage, error) {
	var fields map[string]json.RawMessage
	was, errBefore := fieldsOf(before)
	now, errAfter := fieldsOf(after)
	if err := cmp.Or(errBefore, errAfter, json.Unmarshal(form, &fields)); err != nil {
		return nil, err
	}
	for _, name := range names {
		if bytes.Equal(was[name], now[name]) {
			continue
		}
		delete(fields, name)
		if now[name] != nil {
			fields[name] = now[name]
		}
	}
	return json.Marshal(fields)
}

func fieldsOf(f Form) (fields map[string]json.RawMessage, err error) {
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	return fields, json.Unmarshal(raw, &fields)
}

// record reads a purchase that must exist.
func (i intake) record(ctx context.Context, number string) (*Record[Form], error) {
	r, err := ReadRecord[Form](ctx, i, number)
	if r == nil && err == nil {
		err = procedure.Errorf(procedure.NotFound, "case.not_found", "没有这个办件。")
	}
	return r, err
}

// ReadLots reads the cases of a purchase's lots, in their order. One that has no case yet is nil.
func ReadLots(ctx context.Context, cases procedure.Cases, parent Form, events []procedure.Event) ([]*Record[Form], error) {
	lots := make([]*Record[Form], len(parent.Lots))
	for _, e := range events {
		var child procedure.Child
		if e.Type != procedure.ChildOpened || json.Unmarshal(e.Data, &child) != nil {
			continue
		}
		if n := lotOf(child.Key); n > 0 && n <= len(lots) {
			var err error
			if lots[n-1], err = ReadRecord[Form](ctx, cases, child.Case); err != nil {
				return nil, err
			}
		}
	}
	return lots, nil
}

// Lots is part of purchasing.Hooks.
func (i intake) Lots(ctx context.Context, number string) ([]purchasing.Lot, error) {
	r, err := i.record(ctx, number)
	if err != nil || len(r.Form.Lots) == 0 {
		return nil, err
	}
	records, err := ReadLots(ctx, i, r.Form, r.Events)
	if err != nil {
		return nil, err
	}
	rule, _, err := ruleOf(r.History.Pinned)
	var all []purchasing.Lot
	for n, row := range r.Form.Lots {
		lot := purchasing.Lot{No: n + 1, Title: row.Title, Need: row.Need, Budget: row.Budget, Ceiling: row.Ceiling}
		if own := records[n]; own != nil {
			lot.Case, lot.Ceiling, lot.Terminated = own.Filed.Number, own.Form.Ceiling, Passed(own.Events, Termination.Name)
			if won, found := own.Form.winner(rule, own.History); found && !own.History.Announced.IsZero() {
				lot.Winner, lot.Price = own.Form.label(won), won.Price
			}
		}
		all = append(all, lot)
	}
	return all, err
}

// withSiblings adds to the context of a lot what it takes from the purchase as a whole: the budget that decides on the method, and the
// committee of another lot. The other lots are in that budget, so they are not counted against splitting again.
func (i intake) withSiblings(ctx context.Context, c *Context) error {
	if !c.Stored.IsLot() {
		return nil
	}
	parent, err := i.record(ctx, c.Stored.Origin.Case)
	if err != nil {
		return err
	}
	lots, err := ReadLots(ctx, i, parent.Form, parent.Events)
	c.WholeBudget = parent.Form.Budget
	c.Earlier = slices.DeleteFunc(c.Earlier, func(b rules.Bought) bool {
		return b.Number == parent.Filed.Number || slices.ContainsFunc(lots, func(lot *Record[Form]) bool { return lot != nil && lot.Filed.Number == b.Number })
	})
	for _, lot := range lots {
		if lot != nil && len(lot.Form.Judges) > 0 && lot.Filed.Number != c.Pinned.Case {
			c.SiblingJudges = lot.Form.Judges
		}
	}
	return err
}

// withCommittee adds the committee of another lot to the proposals for a report that names none yet.
func withCommittee(proposed map[string]any, f Form, c Context) map[string]any {
	if len(f.Judges) > 0 || len(c.SiblingJudges) == 0 {
		return proposed
	}
	all := map[string]any{"judges": c.SiblingJudges}
	maps.Copy(all, proposed)
	return all
}
