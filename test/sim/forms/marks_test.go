package forms

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/required"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

var updatesMarks = flag.Bool("update", false, "write the files in "+marksFolder+" anew")

// marksFolder has a file for each model that is played. It lists the forms that were compared. The file of
// unreachedForms lists the other forms.
const (
	marksFolder    = "testdata/marks"
	unreachedForms = "unreached"
)

// markedTogether are paths that must be marked when all of them are empty, as in a form that was just opened.
var markedTogether = map[string][]string{
	"election/committee":  {"organisers"},
	"election/method":     {"mode", "chairs", "vices", "members"},
	"election/nomination": {"people.0.sex", "people.1.sex", "people.0.by"},
	"election/final":      {"hours", "stations"},
	"party/meeting":       {"due", "present", "votes"},
	"purchase/report":     {"offers.0.declared"},
}

// marksSeeds replace the quick seeds whose case ends before it has reached its forms.
var marksSeeds = map[string]uint64{"admission": 2}

// TestMarks_AgreeWithRefusals plays one round of some models. Of each form that the server would accept, it leaves out
// each field, member and cell in turn, and compares the mark 必填 with what the server then says.
func TestMarks_AgreeWithRefusals(t *testing.T) {
	t.Parallel()
	for _, m := range sim.Models() {
		if _, err := os.Stat(marksFile(m.Name)); err != nil {
			continue
		}

		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			audit := markAudit{t: t, model: m, compared: map[string]bool{}}
			audit.play(cmp.Or(marksSeeds[m.Name], sim.QuickSeed(m)))
			requireMarksFile(t, m.Name, slices.Collect(maps.Keys(audit.compared)))
		})
	}
}

// additionSeeds are seeds in which a model makes every addition.
var additionSeeds = map[string]uint64{"election": 3, "by-election": 3}

func listAdditionForms(model string) []string {
	forms := []string{model + "/more_nominees", model + "/change_place", model + "/more_proxies"}
	if model == "by-election" { // the election's seed does not reach this form, which is the same in both
		forms = append(forms, model+"/late_meeting")
	}
	return forms
}

// TestMarks_OfAdditionsAgreeWithRefusals makes the same comparison for the additions to an election.
func TestMarks_OfAdditionsAgreeWithRefusals(t *testing.T) {
	t.Parallel()
	for name, seed := range additionSeeds {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, forms := sim.ModelNamed(name), listAdditionForms(name)
			audit := markAudit{
				t:        t,
				model:    m,
				only:     forms,
				compared: map[string]bool{},
			}
			audit.play(seed)
			require.ElementsMatch(t, forms, slices.Collect(maps.Keys(audit.compared)))
		})
	}
}

// TestMarks_NoFormIsLeftOut fails for a new form until a model reaches it, or it is listed as unreached.
func TestMarks_NoFormIsLeftOut(t *testing.T) {
	t.Parallel()
	var compared []string
	for _, m := range sim.Models() {
		text, _ := os.ReadFile(marksFile(m.Name)) // a model without a file is not played
		compared = append(compared, strings.Split(string(text), "\n")...)
	}
	for name := range additionSeeds {
		compared = append(compared, listAdditionForms(name)...)
	}

	require.Subset(t, compared, slices.Collect(maps.Keys(markedTogether)))

	var forms []string
	for _, p := range catalog.All() {
		forms = append(forms, string(p.Kind)+"/filing")
		for _, stage := range p.Stages {
			if stage.EditsForm {
				forms = append(forms, string(p.Kind)+"/"+stage.Name)
			}
		}
	}
	requireMarksFile(t, unreachedForms, slices.DeleteFunc(forms, func(form string) bool {
		return slices.Contains(compared, form)
	}))
}

func marksFile(name string) string { return filepath.Join(marksFolder, name+".txt") }

func requireMarksFile(t *testing.T, name string, lines []string) {
	t.Helper()
	text := strings.Join(slices.Sorted(slices.Values(lines)), "\n") + "\n"
	if *updatesMarks {
		require.NoError(t, os.WriteFile(marksFile(name), []byte(text), 0o600))
	}

	known, err := os.ReadFile(marksFile(name))
	require.NoError(t, err)
	require.Equal(t, string(known), text, "reach the form if you can; -update writes the lists anew")
}

// markAudit compares each form of a model once, when it is first sent.
type markAudit struct {
	t        *testing.T
	model    sim.Model
	only     []string        // the forms to compare; nil: all
	compared map[string]bool // "purchase/filing", "purchase/need", "purchase/correction/budget"
	typist   *sim.Client     // has sent the last form that was compared
	number   string          // of its case; empty: the case that it has filed
}

// play plays one round of the model, and compares the forms that it sends.
func (a *markAudit) play(seed uint64) {
	sim.PlayScript(a.t, seed, a.model, func(w *sim.World) {
		w.BeforeWrite = a.beforeWrite
		a.model.File(w)
		w.Observe()
		w.PlayOut()
		a.compareCorrections()
	})
}

func (a *markAudit) disagree(form sentForm, format string, args ...any) {
	a.t.Errorf("%s: %s", form.name, fmt.Sprintf(format, args...))
}

// isOfAnotherModel reports whether another model files the cases of a form, which this one needs only
// as a precondition.
func (a *markAudit) isOfAnotherModel(form sentForm) bool {
	kind, _, _ := strings.Cut(form.name, "/")
	return slices.ContainsFunc(sim.Models(), func(m sim.Model) bool {
		filesTodays := m.Weight > 0 && !m.IsFormer
		return m.Name != a.model.Name && filesTodays && slices.Contains(m.Kinds, procedure.Kind(kind))
	})
}

// sentForm is a form with the requests that check and submit it.
type sentForm struct {
	name   string
	number string // of its case; empty for a filing
	schema json.RawMessage
	fields []string
	values sim.Object
	// skipsCells leaves out the cells of rows. In a correction they take long, and their stage has the same check.
	skipsCells bool
	check      func(values sim.Object, mark []string) formVerdict
	submit     func(values sim.Object) apiclient.Response
}

// formVerdict is what a check and the preview of a correction have in common.
type formVerdict struct {
	OK       bool
	Findings []procedure.Finding
	Marks    required.FieldMarks
}

// isRefused reports whether the server refuses a form for another reason than that it changes nothing, or
// something final.
func (v formVerdict) isRefused() bool {
	return slices.ContainsFunc(v.Findings, func(f procedure.Finding) bool {
		return f.Level == procedure.Block && !strings.HasSuffix(f.Code, ".unchanged") && f.Code != "correction.final"
	})
}

var answerPath = regexp.MustCompile(`^/tasks/([^/]+)/actions$`)

func (a *markAudit) beforeWrite(c *sim.Client, path string, body any) {
	a.compareCorrections()

	form, found := findSentForm(c, path, body)
	isLeftOut := a.only != nil && !slices.Contains(a.only, form.name)
	if !found || isLeftOut || a.compared[form.name] || a.isOfAnotherModel(form) {
		return
	}

	if form.check(form.values, nil).OK {
		a.compare(form)
		a.compareOpened(form)
		a.typist, a.number = c, form.number
	}
}

// findSentForm returns a copy of the form in a request, if an official files a case or answers a task with one.
func findSentForm(c *sim.Client, path string, body any) (form sentForm, found bool) {
	var request sim.Object
	raw, _ := json.Marshal(body)
	_ = json.Unmarshal(raw, &request) // another body has no form
	values, hasForm := request["form"].(sim.Object)
	if !hasForm || c.IsStranger() {
		return form, false
	}

	form.values = values
	var checkPath string
	switch task := answerPath.FindStringSubmatch(path); {
	case path == "/cases":
		var p procedure.Procedure
		c.Get(fmt.Sprint("/procedures/", request["kind"])).Into(&p)
		form.name = string(p.Kind) + "/filing"
		form.schema = p.Schema
		form.fields = p.Writable("")
		checkPath = fmt.Sprint("/procedures/", p.Kind, "/check")
	case task != nil:
		for _, kase := range c.W.Cases {
			if t, isHere := slicex.Find(kase.Tasks, func(t cases.TaskView) bool { return t.ID == task[1] }); isHere {
				form.name = string(kase.Case.Kind) + "/" + t.Stage
				form.schema = kase.Filing.Schema
				form.fields = typedFields(kase, t.Stage, request["answer"] == string(procedure.Agree))
				form.number = kase.Number
			}
		}
		checkPath = "/tasks/" + task[1] + "/check"
	}

	form.check = func(values sim.Object, mark []string) formVerdict {
		return askVerdict(c, checkPath, sim.Object{"form": values, "happened": request["happened"], "mark": mark})
	}
	form.submit = func(values sim.Object) apiclient.Response {
		return postUnrecorded(c, path, withMember(request, "form", values))
	}
	return form, len(form.fields) > 0
}

// typedFields returns the fields that the console shows with an answer. A plain consent enters only those that
// its stage asks for.
func typedFields(c *sim.Case, name string, agrees bool) []string {
	stage := c.Stage(name)
	builtIn, _ := slicex.Find(catalog.All(), func(p procedure.Procedure) bool { return p.Kind == c.Case.Kind })
	if declared, _ := builtIn.Stage(name); declared.Decides && agrees {
		return stage.Asks
	}
	return stage.Writes
}

// compareCorrections compares the fields that the typist of the last form may correct, now that the form has been sent.
func (a *markAudit) compareCorrections() {
	by := a.typist
	if by == nil || a.only != nil || len(by.W.Cases) == 0 {
		return
	}
	a.typist = nil

	kase := by.W.Case(a.number)
	if kase == nil {
		kase = by.W.Cases[len(by.W.Cases)-1]
	}
	path := "/cases/" + kase.Number
	page := by.Get(path)
	if !page.OK() {
		return
	}

	var detail cases.CaseDetail
	var stored sim.Object
	var view corrections.CorrectionsView
	page.Into(&detail)
	require.NoError(a.t, json.Unmarshal(detail.Filing.Form, &stored))
	by.Get(path + "/corrections").Into(&view)

	for _, f := range view.Fields {
		name := fmt.Sprintf("%s/correction/%s", detail.Case.Kind, f.Field)
		if !f.Allowed || view.WhyNot != "" || stored[f.Field] == nil || a.compared[name] {
			continue
		}

		request := func(values sim.Object) sim.Object {
			return sim.Object{"values": sim.Object{f.Field: values[f.Field]}, "reason": "录入时写错了。"}
		}
		a.compare(sentForm{
			name:       name,
			skipsCells: true,
			schema:     detail.Filing.Schema,
			fields:     []string{f.Field},
			values:     sim.Object{f.Field: stored[f.Field]},
			check: func(values sim.Object, mark []string) formVerdict {
				return askVerdict(by, path+"/corrections/preview", withMember(request(values), "mark", mark))
			},
			submit: func(values sim.Object) apiclient.Response {
				return postUnrecorded(by, path+"/corrections", request(values))
			},
		})
	}
}

// compare leaves out each value of an acceptable form. A value is marked exactly if the form is refused without it.
// Then it stays marked once it is empty, and is counted as missing.
func (a *markAudit) compare(form sentForm) {
	a.compared[form.name] = true
	marks := form.check(form.values, form.fields).Marks
	if len(marks.Missing) > 0 {
		a.disagree(form, "it is accepted, and yet %s is counted as missing", marks.Missing[0].Field)
	}

	var schema typedSchema
	require.NoError(a.t, json.Unmarshal(form.schema, &schema))
	for _, path := range schema.listFilled("", form.values) {
		field, _, _ := strings.Cut(path, ".")
		if !slices.Contains(form.fields, field) || (form.skipsCells && strings.Contains(path, ".0.")) {
			continue
		}

		if strings.HasSuffix(form.name, "/filing") && schema.Properties[path].Default != nil {
			continue // it is never empty: the server fills it in
		}

		without := leaveOut(form.values, strings.Split(path, ".")).(sim.Object)
		verdict := form.check(without, []string{field})
		isMarked := slices.Contains(marks.Required, path)
		isCounted := slices.ContainsFunc(verdict.Marks.Missing, func(f procedure.Finding) bool {
			return strings.HasPrefix(f.Field+".", path+".") || strings.HasPrefix(path, f.Field+".")
		})
		switch {
		case isMarked && !verdict.isRefused():
			a.disagree(form, "%s is marked, and may be left out", path)
		case !isMarked && verdict.isRefused():
			a.disagree(form, "%s is not marked, and may not be left out: %+v", path, verdict.Findings)
		case isMarked && !isCounted && len(form.check(without, form.fields).Marks.Missing) > 0:
			// One of two fields suffices, and the other is counted now.
		case isMarked != isCounted:
			a.disagree(form, "%s loses its mark when it is empty: %+v", path, verdict.Findings)
		case isMarked && form.submit(without).Status < http.StatusBadRequest:
			a.t.Fatalf("%s is accepted without the marked %s", form.name, path)
		}
	}
}

// compareOpened empties at once those paths of markedTogether that the form has filled in.
func (a *markAudit) compareOpened(form sentForm) {
	paths := slicex.Filter(markedTogether[form.name], func(path string) bool {
		return isFilled(form.values, strings.Split(path, "."))
	})
	if len(paths) == 0 {
		return
	}

	values := form.values
	for _, path := range paths {
		values = leaveOut(values, strings.Split(path, ".")).(sim.Object)
	}

	marks := form.check(values, form.fields).Marks
	for _, path := range paths {
		if !slices.Contains(marks.Required, path) {
			a.disagree(form, "%s is not marked in the opened form", path)
		}
	}
}

// typedSchema is the part of a JSON Schema that says where values are typed.
type typedSchema struct {
	Type       any
	Format     string
	OneOf      []any
	MaxLength  int
	Public     bool
	ReadOnly   bool
	Default    any
	Properties map[string]typedSchema
	Items      *typedSchema
}

// listFilled returns the paths of the values inside an object. Of a list it takes the first row. It leaves out boxes:
// one that is not ticked is an answer too.
func (s typedSchema) listFilled(prefix string, value any) (paths []string) {
	object, _ := value.(sim.Object)
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		member, inner := s.Properties[name], object[name]
		raw, _ := json.Marshal(inner)
		_, isBox := inner.(bool)
		if isBox || member.ReadOnly || (inner != 0.0 && jsontree.IsSameJSON(raw, nil)) {
			continue
		}

		paths = append(paths, prefix+name)
		paths = append(paths, member.listFilled(prefix+name+".", inner)...)
		if rows, isList := inner.([]any); isList && member.Items != nil {
			paths = append(paths, member.Items.listFilled(prefix+name+".0.", rows[0])...)
		}
	}
	return paths
}

// isFilled reports whether a value has a member at a path.
func isFilled(value any, path []string) bool {
	if len(path) == 0 {
		return value != nil && value != ""
	}
	if rows, isList := value.([]any); isList {
		i, _ := strconv.Atoi(path[0])
		return i < len(rows) && isFilled(rows[i], path[1:])
	}

	object, _ := value.(sim.Object)
	return isFilled(object[path[0]], path[1:])
}

// leaveOut returns a copy of a value without the member at a path.
func leaveOut(value any, path []string) any {
	if rows, isList := value.([]any); isList {
		i, _ := strconv.Atoi(path[0])
		rows = slices.Clone(rows)
		rows[i] = leaveOut(rows[i], path[1:])
		return rows
	}

	object := maps.Clone(value.(sim.Object))
	if len(path) == 1 {
		delete(object, path[0])
	} else {
		object[path[0]] = leaveOut(object[path[0]], path[1:])
	}
	return object
}

func withMember(object sim.Object, name string, value any) sim.Object {
	object = maps.Clone(object)
	object[name] = value
	return object
}

// askVerdict sends a form to its check. A refusal of the whole request becomes a blocking finding.
func askVerdict(c *sim.Client, path string, body sim.Object) (verdict formVerdict) {
	r := postUnrecorded(c, path, body)
	if r.Status >= http.StatusBadRequest {
		verdict.Findings = []procedure.Finding{
			{Level: procedure.Block, Code: r.Refusal().Code, Message: r.Refusal().Detail},
		}
	} else if err := json.Unmarshal(r.Body, &verdict); err != nil {
		c.W.Fatalf("sim.response", "", "%s: %v", path, err)
	}
	return verdict
}

// postUnrecorded sends a request that is no step of the seed, and takes none of its time. It leaves out the
// members that are null.
func postUnrecorded(c *sim.Client, path string, body sim.Object) apiclient.Response {
	maps.DeleteFunc(body, func(_ string, value any) bool {
		raw, _ := json.Marshal(value)
		return string(raw) == "null"
	})

	c.W.Requests++
	request := apiclient.Request{
		Method: http.MethodPost,
		Path:   path,
		Key:    fmt.Sprintf("marks-%020d", c.W.Requests),
		Body:   body,
	}
	r, err := c.API.Send(context.Background(), request)
	if err != nil || r.Status >= http.StatusInternalServerError {
		c.W.Fatalf("sim.request", "", "%s: %d %v", path, r.Status, err)
	}
	return r
}
