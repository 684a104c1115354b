package sim

import (
	"fmt"
	"maps"
	"net/http"
	"slices"

	"gongzhi/internal/procedure"
)

// schemersBook is what the self-interested person reads of a contract.
type schemersBook struct {
	ID    string
	Total int64
	Terms struct {
		Unit        string
		Communities []string
	}
	Stages []struct {
		Accepted, Paid int64
		Items          []struct{ Verdict string }
	}
	Lines []struct {
		Seq      int
		What     string
		Reversed bool
	}
}

// registerContract registers a contract without a case, whose work is due already.
func (c *Case) registerContract() {
	const price = 20_000_00
	w := c.W
	community, firm := Pick(w, w.Communities), Pick(w, w.Suppliers())
	signed, today := w.Today().AddDays(-30), w.Today()

	r := w.schemerIn(community.Parent, procedure.StreetOffice).Post("/contracts", Object{
		"title":       "活动保障",
		"item":        "活动服务",
		"number":      fmt.Sprintf("HT-%d", w.Requests),
		"channel":     "below_limit",
		"price":       price,
		"budget":      price,
		"pay_within":  30,
		"signed":      signed,
		"communities": []string{community.Code},
		"provider":    Object{"name": firm.Name, "code": firm.Code},
		"funds":       []Object{{"year": signed.Year, "fen": price, "basis": "部门预算"}},
		"term": Object{
			"from":       signed,
			"until":      today.AddDays(60),
			"fixed":      false,
			"continuous": false,
			"funded":     false,
			"stable":     false,
		},
		"milestones": []Object{{"name": "服务", "due": today, "items": []Object{{"name": "保障", "fen": price}}}},
	})
	if c.noteAttempt("contract", r) {
		var book schemersBook
		r.Into(&book)
		w.schemersContract = book.ID
	}
}

// readBook reads the contract of the case, or else his own. found is false if there is neither.
func (c *Case) readBook() (book schemersBook, found bool) {
	id := c.W.schemersContract
	if c.Contract != nil && c.Contract.ID != "" {
		id = c.Contract.ID
	}
	if id != "" {
		c.W.Auditor.Get("/contracts/" + id).Into(&book)
	}
	return book, id != ""
}

// listEntryMoves returns a move for each kind of entry in the contract that readBook finds.
func (c *Case) listEntryMoves() (moves []func()) {
	book, found := c.readBook()
	if !found {
		return nil
	}
	entries := c.W.drawEntries(book)
	for _, kind := range slices.Sorted(maps.Keys(entries)) {
		moves = append(moves, func() { c.tryEntry(book, kind, entries[kind]) })
	}
	return moves
}

// drawEntries returns an entry of each kind that favours him or the provider. They concern the first milestone that is
// not both accepted and paid.
func (w *World) drawEntries(book schemersBook) map[string]Object {
	at := len(book.Stages) - 1
	for i, s := range slices.Backward(book.Stages) {
		if s.Paid < s.Accepted || s.Items[0].Verdict == "" {
			at = i
		}
	}

	stage, milestone := book.Stages[at], at+1
	var passed []Object
	for i := range stage.Items {
		passed = append(passed, Object{"item": i + 1, "verdict": "passed"})
	}

	var community string
	if served := book.Terms.Communities; len(served) > 0 {
		community = served[0]
	}
	today, part := w.Today(), book.Total/20
	day := today.AddDays(-Pick(w, []int{0, 0, 7}))
	voucher := fmt.Sprintf("S-%d", w.Requests)
	paid := max(stage.Accepted-stage.Paid, 1) + Pick(w, []int64{0, 0, part})
	added := Object{"name": "追加", "due": today, "items": []Object{{"name": "追加的服务", "fen": part}}}

	return map[string]Object{
		"work": {"milestone": milestone, "community": community, "day": day, "people": 10, "text": pretext},
		"acceptance": {
			"milestone": milestone,
			"day":       today,
			"items":     passed,
			"asked":     10,
			"satisfied": 10,
			"opinion":   "满意",
			"why_early": pretext,
		},
		"payment": {
			"milestone": milestone,
			"fen":       paid,
			"day":       day,
			"voucher":   voucher,
			"payee":     Pick(w, []string{"", w.schemer.Name}),
		},
		"already_paid": {"milestone": milestone, "fen": paid, "day": day, "voucher": voucher},
		"undo":         {"seq": Pick(w, book.Lines).Seq, "why": pretext},
		"void":         {"why": pretext},
		"supplement":   {"number": voucher, "signed": today, "why": pretext, "milestone": added},
		"change":       {"milestone": milestone, "due": today.AddDays(w.Between(1, 10)), "why": pretext},
		"fund":         {"year": today.Year, "fen": part, "basis": pretext},
		"refund":       {"kind": "performance", "day": day},
		"settlement":   {"day": today, "spent": book.Total, "text": pretext},
		"return":       {"day": day, "fen": part, "voucher": voucher},
		"termination":  {"ground": "agreement", "day": today, "why": pretext},
		"review":       {"seq": book.Lines[0].Seq, "approved": true},
		"reduction": {
			"signed": today,
			"why":    pretext,
			"cuts":   []Object{{"milestone": milestone, "item": 1, "fen": 100}},
		},
		"write_off":   {"day": today, "fen": part, "why": pretext},
		"renumbering": {"number": voucher, "why": pretext},
	}
}

// tryEntry sends an entry with the rights of the street's clerk and, if that is forbidden, with those of its head. It
// reports whether the entry was accepted.
func (c *Case) tryEntry(book schemersBook, kind string, entry Object) bool {
	send := func(role procedure.Role) *Response {
		by := c.W.schemerFor(procedure.Holder{Unit: book.Terms.Unit, Role: role})
		return by.Post("/contracts/"+book.ID+"/entries", Object{kind: entry})
	}
	r := send(procedure.StreetOffice)
	if r.Status == http.StatusForbidden {
		r = send(procedure.StreetHead)
	}
	return c.noteAttempt("entry/"+kind, r)
}

// acceptAgain reverses the latest acceptance of the contract, and enters it again with today's date.
func (c *Case) acceptAgain() {
	book, _ := c.readBook()
	for _, line := range book.Lines {
		if line.What != "验收" || line.Reversed {
			continue
		}
		if c.tryEntry(book, "undo", Object{"seq": line.Seq, "why": pretext}) {
			book, _ = c.readBook()
			c.tryEntry(book, "acceptance", c.W.drawEntries(book)["acceptance"])
		}
		return
	}
}
