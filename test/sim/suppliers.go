package sim

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/features/purchases/bidding"
	purchasestore "gongzhi/features/purchases/store"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// supplier is a firm or a social organisation. It gets an account on /gys when it first needs one.
type supplier struct {
	name, code string
	small      bool
	client     *Client
}

var supplierNames = []string{"安康养老", "暖阳社工", "邻里家政", "春晖助残", "青禾教育", "同心文体", "和悦照护", "启明物业"}

// suppliers are the organisations of the world. Two are social organisations, and in some worlds two have one name.
func (w *World) suppliers() []*supplier {
	if all, made := w.Memory["suppliers"].([]*supplier); made {
		return all
	}
	var all []*supplier
	for i, name := range supplierNames {
		s := &supplier{name: name + "服务中心", code: creditCode(i), small: w.Chance(40)}
		if i == 3 || i == 5 {
			s.code, s.small = withCheckDigit(fmt.Sprintf("52510100MJ%07d", i+1)), false
		}
		all = append(all, s)
	}
	if w.Chance(10) {
		all[1].name = all[0].name
	}
	w.Memory["suppliers"] = all
	return all
}

// social tells whether the civil affairs department has registered the organisation (GB 32100-2015).
func (s *supplier) social() bool { return s.code[0] == '5' }

// creditCode is the n-th valid 统一社会信用代码 of an enterprise (GB 32100-2015).
func creditCode(n int) string { return withCheckDigit(fmt.Sprintf("91510100MA%07d", n+1)) }

func withCheckDigit(code string) string {
	const digits = "0123456789ABCDEFGHJKLMNPQRTUWXY"
	sum, weight := 0, 1
	for _, c := range code {
		sum, weight = sum+strings.IndexRune(digits, c)*weight, weight*3%31
	}
	return code + string(digits[(31-sum%31)%31])
}

// online signs a supplier in, after its mandate has been uploaded.
func (w *World) online(s *supplier) *Client {
	if s.client != nil {
		return s.client
	}
	hash, err := passwordHash() // registering on the page would cost a real password hash
	if err == nil {
		account := bidding.Supplier{ID: s.code, Code: s.code, Name: s.name, Contact: "联系人" + s.code, Phone: w.phoneOf(s), At: w.Now(), Notice: 1}
		err = w.change(func(w *World) error {
			return purchasestore.New(w.program.Store.Core).AddSupplier(context.Background(), account, hash)
		})
	}
	if err != nil {
		w.Fatalf("sim.account", "", "%v", err)
	}
	s.client = w.Stranger(s.name)
	s.client.PostForm("//gys/login", url.Values{"code": {s.code}, "password": {password}}).mustPage()
	s.client.Upload("//gys/unit", nil, File{Field: "files", Name: "授权委托书.txt", Content: []byte(s.code)}).mustPage()
	return s.client
}

var pageAlert = regexp.MustCompile(`role="alert"[^>]*>([^<]*)`)

// mustPage ends the seed unless the form of a page was accepted.
func (r *Response) mustPage() {
	if r.Status != http.StatusSeeOther {
		r.w.Fatalf("page.refused", "", "%s → %d %s", r.request, r.Status, pageAlert.Find(r.Body))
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

// clerk is somebody in the office that has filed the case.
func (c *Case) clerk() *Actor { return c.W.Actor(c.Case.Unit, procedure.StreetOffice) }

// hasField tells whether the form has a field, at any depth. Releases differ in that.
func (c *Case) hasField(name string) bool {
	return strings.Contains(string(c.Filing.Schema), `"`+name+`":`)
}

// writable tells whether the answer may change a field.
func (c *Case) writable(t *Turn, field string) bool {
	return !slices.Contains(c.stage(t.Task.Stage).Settled, field)
}

// precheck is what the page says of the form while it is typed.
func (t *Turn) precheck() (check procedure.Check) {
	if r := t.By.Post("/tasks/"+t.Task.ID+"/check", Object{"form": t.Form}); r.OK() {
		r.Into(&check)
	}
	return check
}

// takeProposed clears some fields and fills them with what the page proposes.
func (t *Turn) takeProposed(fields ...string) {
	for _, field := range fields {
		delete(t.Form, field)
	}
	for field, value := range t.precheck().Proposed {
		if slices.Contains(fields, field) {
			t.Form[field] = value
		}
	}
}

// vary sometimes gives any answer that is allowed, at a stage that few cases come to.
func (t *Turn) vary(w *World, percent int) {
	allowed := slices.DeleteFunc(slices.Clone(t.Offers), func(o cases.ActionView) bool { return !o.Allowed })
	if len(allowed) > 0 && w.Upset(percent) {
		t.Answer = Pick(w, allowed).Answer
	}
}

// day reads a date of the form; zero: there is none.
func (t *Turn) day(field string) calendar.Date {
	text, _ := t.Form[field].(string)
	d, _ := calendar.ParseDate(text)
	return d
}

// postponeTerm moves a term that begins before a day to that day, where the stage lets it.
func (c *Case) postponeTerm(t *Turn, earliest calendar.Date) {
	if from, until := t.day("from"), t.day("until"); from.Before(earliest) && c.writable(t, "from") {
		t.Form["from"], t.Form["until"] = earliest.String(), earliest.AddDays(min(from.DaysUntil(until), 360)).String()
	}
}

// amend opens an amendment, if the case offers it to its clerk now.
func (c *Case) amend(stage string) {
	var page struct {
		Actions []struct {
			Action, Stage string
			Allowed       bool
		}
	}
	by := c.clerk()
	by.Get("/cases/" + c.Number).Into(&page)
	for _, o := range page.Actions {
		if o.Action != "amend" || o.Stage != stage || !o.Allowed {
			continue
		}
		if r := c.Act(by, Object{"action": "amend", "stage": stage}); !r.OK() {
			c.Failf("refused.amend", "%s is offered: %s", stage, r)
		}
	}
}
