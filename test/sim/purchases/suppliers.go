package purchases

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/test/sim"
)

// signIn signs a supplier in, after its mandate has been uploaded.
func signIn(w *sim.World, s *sim.Supplier) *sim.Client {
	if s.Client != nil {
		return s.Client
	}

	hash, err := sim.PasswordHash() // registering on the page would cost a real password hash
	if err == nil {
		account := bidding.Supplier{
			ID:      s.Code,
			Code:    s.Code,
			Name:    s.Name,
			Contact: "联系人" + s.Code,
			Phone:   phoneOf(w, s),
			At:      w.Now(),
			Notice:  1,
		}
		err = w.Change(func(w *sim.World) error {
			return purchasestore.New(w.Program.Store.Core).AddSupplier(context.Background(), account, hash)
		})
	}

	if err != nil {
		w.Fatalf("sim.account", "", "%v", err)
	}
	s.Client = w.Stranger(s.Name)
	mustPage(s.Client.PostForm("//gys/login", url.Values{"code": {s.Code}, "password": {sim.Password}}))
	mustPage(s.Client.Upload("//gys/unit", nil, sim.File{Field: "files", Name: "授权委托书.txt", Content: []byte(s.Code)}))
	return s.Client
}

var pageAlert = regexp.MustCompile(`role="alert"[^>]*>([^<]*)`)

// mustPage ends the seed unless the form of a page was accepted.
func mustPage(r *sim.Response) {
	if r.Status != http.StatusSeeOther {
		r.W.Fatalf("page.refused", "", "%s → %d %s", r.Request, r.Status, pageAlert.Find(r.Body))
	}
}

// yuan writes fen as notices do: 912,000.00.
func yuan(fen int64) string {
	text := strconv.FormatInt(fen/100, 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return fmt.Sprintf("%s.%02d", text, fen%100)
}

// clerkOf is somebody in the office that has filed the case.
func clerkOf(c *sim.Case) *sim.Actor { return c.W.Actor(c.Case.Unit, procedure.StreetOffice) }

// takeProposed clears some fields and fills them with what the page proposes.
func takeProposed(t *sim.Turn, fields ...string) {
	for _, field := range fields {
		delete(t.Form, field)
	}
	for field, value := range t.Precheck().Proposed {
		if slices.Contains(fields, field) {
			t.Form[field] = value
		}
	}
}

// vary sometimes gives any answer that is allowed, at a stage that few cases come to.
func vary(t *sim.Turn, w *sim.World, percent int) {
	allowed := slices.DeleteFunc(slices.Clone(t.Offers), func(o cases.ActionView) bool { return !o.Allowed })
	if len(allowed) > 0 && w.Upset(percent) {
		t.Answer = sim.Pick(w, allowed).Answer
	}
}

// dayIn reads a date of the form; zero: there is none.
func dayIn(t *sim.Turn, field string) calendar.Date {
	text, _ := t.Form[field].(string)
	d, _ := calendar.ParseDate(text)
	return d
}

// postponeTerm moves a term that begins before a day to that day, where the stage lets it.
func postponeTerm(c *sim.Case, t *sim.Turn, earliest calendar.Date) {
	if from, until := dayIn(t, "from"), dayIn(t, "until"); from.Before(earliest) && c.Writable(t, "from") {
		t.Form["from"], t.Form["until"] = earliest.String(), earliest.AddDays(min(from.DaysUntil(until), 360)).String()
	}
}

// amend opens an amendment, if the case offers it to its clerk now.
func amend(c *sim.Case, stage string) {
	var page struct {
		Actions []struct {
			Action, Stage string
			Allowed       bool
		}
	}

	by := clerkOf(c)
	by.Get("/cases/" + c.Number).Into(&page)
	for _, o := range page.Actions {
		if o.Action != "amend" || o.Stage != stage || !o.Allowed {
			continue
		}
		if r := c.Act(by, sim.Object{"action": "amend", "stage": stage}); !r.OK() {
			c.Failf("refused.amend", "%s is offered: %s", stage, r)
		}
	}
}
