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
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// A purchase opens child cases for its lots, which are separately awarded parts, and for the renewal of its contract
// for another year. This file links such a case to its parent and derives its form.

// Origin names the purchase that a case continues, as one of its lots or as a renewal of its contract.
type Origin struct {
	Case  string `json:"case"`
	Title string `json:"title"`
	Lot   int    `json:"lot,omitempty"` // the lot's number, from 1
	// These fields are set for a renewal. They hold the year of the service (from 2), the case that awarded the first
	// contract, and the first day of that contract.
	Year    int           `json:"year,omitempty"`
	Awarded string        `json:"awarded,omitempty"`
	Since   calendar.Date `json:"since,omitzero"`
}

// The keys of the children of a purchase (procedure.Parent.Key).
const (
	LotKey     = "lot-%d"     // the number of the lot
	RenewalKey = "renewal-%d" // the number of the attempt
)

// lotOf returns the lot number in a child case's key, such as 2 for "lot-2", or 0 if the child is not a lot.
func lotOf(key string) (n int) {
	_, _ = fmt.Sscanf(key, LotKey, &n)
	return n
}

// inheritedFields returns the fields that both a lot and a renewal copy from their parent when they are opened.
func inheritedFields() []string { return slices.Concat(Procedure().Writable(""), Need.Asks) }

// ChildForm returns the form of a lot or a renewal, and the legal periods and limits under which the parent was
// filed. The form has the fields that were settled before the parent's notice. A lot receives the others when it
// repeats that notice.
func (i intake) ChildForm(ctx context.Context, parent procedure.Parent) (json.RawMessage, procedure.Rules, error) {
	r, err := i.requireRecord(ctx, parent.Case)
	if err != nil {
		return nil, nil, err
	}

	keep := append(inheritedFields(), "origin")
	var child Form
	if n := lotOf(parent.Key); n > 0 && n <= len(r.Form.Lots) {
		child = r.Form.LotForm(n)
	} else {
		if child, err = i.renewalForm(ctx, r); err != nil {
			return nil, nil, err
		}
		keep = append(keep, "bidders", "offers", "awardee")
	}

	child.Origin.Case = parent.Case
	fields, err := jsonFieldsOf(child)
	if err != nil {
		return nil, nil, err
	}

	maps.DeleteFunc(fields, func(name string, _ json.RawMessage) bool { return !slices.Contains(keep, name) })
	raw, err := json.Marshal(fields)
	return raw, r.State.Pinned, err
}

// RepeatedForm returns a lot's form for repeating its parent's notice, or nil if the lot has ended, restarted or
// already published the invitation. A correction copies only the changed fields, so the lot's own corrections stay, and
// never advances a closing that the lot has postponed.
func (i intake) RepeatedForm(ctx context.Context, rep procedure.Repetition) (json.RawMessage, error) {
	parent, err := i.requireRecord(ctx, rep.AsOf.Case)
	if err != nil {
		return nil, err
	}

	lot, err := i.requireRecord(ctx, rep.Child)
	if err != nil || !lot.Filed.State.Open() || lot.State.HasEntered(Again.Name) {
		return nil, err
	}
	if _, published := lot.State.Days[Start]; published && rep.Stage == Invitation.Name {
		return nil, nil
	}

	after, before := parent.Form.LotForm(lot.Form.Origin.Lot), lot.Form
	if rep.Stage == Change.Name {
		was, err := Parse(parent.State.formBefore(rep.AsOf.Command))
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
			after.ChangeWas, after.Change = "", "本次更正仅涉及其他采购包的需求，本包需求不变。"
		}
	}

	return applyChanges(lot.Filed.Form, before, after, Procedure().Writable(rep.Stage))
}

// closingKey returns the closing day and hour as a string that sorts by time.
func (f Form) closingKey() string { return f.Open.String() + f.OpenAt }

// formBefore returns the form as it was before the command with that id, or the latest form if its answer is
// not recorded yet.
func (s State) formBefore(command string) json.RawMessage {
	for _, a := range s.Answers {
		if a.Command == command {
			return a.Previous
		}
	}
	return s.Last.Form
}

// applyChanges copies into form each of the named fields that differs between before and after.
func applyChanges(form json.RawMessage, before, after Form, names []string) (json.RawMessage, error) {
	var fields map[string]json.RawMessage
	was, errBefore := jsonFieldsOf(before)
	now, errAfter := jsonFieldsOf(after)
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

func jsonFieldsOf(f Form) (fields map[string]json.RawMessage, err error) {
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(raw, &fields)
	return fields, err
}

// ReadLots reads the cases of a purchase's lots, in their order. One that has no case yet is nil.
func ReadLots(ctx context.Context, cases procedure.Cases, parent *Record) ([]*Record, error) {
	lots := make([]*Record, len(parent.Form.Lots))
	for _, child := range parent.State.Children {
		if n := lotOf(child.Key); n > 0 && n <= len(lots) {
			var err error
			if lots[n-1], err = Read(ctx, cases, child.Case); err != nil {
				return nil, err
			}
		}
	}
	return lots, nil
}

// Lots lists a purchase's lots, with their cases and announced winners.
func (i intake) Lots(ctx context.Context, number string) ([]purchases.Lot, error) {
	r, err := i.requireRecord(ctx, number)
	if err != nil || len(r.Form.Lots) == 0 {
		return nil, err
	}

	records, err := ReadLots(ctx, i, r)
	if err != nil {
		return nil, err
	}

	var all []purchases.Lot
	for n, row := range r.Form.Lots {
		lot := purchases.Lot{No: n + 1, Title: row.Title, Need: row.Need, Budget: row.Budget, Ceiling: row.Ceiling}
		if own := records[n]; own != nil {
			lot.Case = own.Filed.Number
			lot.Ceiling = own.Form.Ceiling
			lot.Terminated = own.State.HasPassed(Termination.Name)
			won, found := own.Form.winningOffer(own.State.rule, own.State.Result())
			if found && !own.State.Announced.IsZero() {
				lot.Winner, lot.Price = own.Form.offerLabel(won), won.Price
			}
		}
		all = append(all, lot)
	}

	return all, nil
}

// loadSiblings sets, for a lot, c.WholeBudget, which decides the method, and c.SiblingJudges, another lot's committee.
// It removes the parent and its lots from c.Earlier, because that budget already includes them.
func (i intake) loadSiblings(ctx context.Context, _ Form, c *Context) error {
	if !c.Stored.IsLot() {
		return nil
	}

	parent, err := i.requireRecord(ctx, c.Stored.Origin.Case)
	if err != nil {
		return err
	}
	lots, err := ReadLots(ctx, i, parent)
	c.WholeBudget = parent.Form.Budget
	c.Earlier = slices.DeleteFunc(c.Earlier, func(b rules.Bought) bool {
		return b.Number == parent.Filed.Number ||
			slices.ContainsFunc(lots, func(lot *Record) bool { return lot != nil && lot.Filed.Number == b.Number })
	})

	for _, lot := range lots {
		if lot != nil && len(lot.Form.Judges) > 0 && lot.Filed.Number != c.Pinned.Case {
			c.SiblingJudges = lot.Form.Judges
		}
	}

	return err
}
