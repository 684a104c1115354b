package catalog

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// The rules of case data, as far as a procedure's declaration shows them. What only a played case shows is checked in
// package workflows (conformance_*_test.go) and by the simulator.

// subject is a procedure under test.
type subject struct {
	procedure.Procedure
	intake hook.Intake
	faults []string
	used   map[exception]bool // the exceptions that it has needed
}

func (s *subject) fault(format string, args ...any) {
	s.faults = append(s.faults, fmt.Sprintf(format, args...))
}

// excepted reports whether an exception lets something of this procedure pass.
func (s *subject) excepted(exceptions []exception, what string) bool {
	for _, e := range exceptions {
		if slices.Contains(strings.Fields(e.kinds), string(s.Kind)) && slices.Contains(strings.Fields(e.what), what) {
			s.used[exception{string(s.Kind), what, e.why}] = true
			return true
		}
	}
	return false
}

// field is one of a form, at any depth.
type field struct {
	Title, Type, Format string
	Properties          map[string]field
	Items               *field
	OneOf               []any
	widget              string
}

// fields lists the leaves of the form by their names in the layout: parts.day.
func (s *subject) fields() map[string]field {
	var root field
	var ui struct{ Widgets map[string]string }
	if json.Unmarshal(s.Schema, &root) != nil || json.Unmarshal(s.UI, &ui) != nil {
		s.fault("the form cannot be read")
	}

	leaves := map[string]field{}
	var walk func(name string, f field)
	walk = func(name string, f field) {
		if f.Items != nil {
			if f.Items.Properties == nil {
				f.Items.Title = f.Title
			}
			f = *f.Items
		}
		for inner, g := range f.Properties {
			walk(strings.TrimPrefix(name+"."+inner, "."), g)
		}
		if f.Properties == nil {
			f.widget = ui.Widgets[name]
			leaves[name] = f
		}
	}

	walk("", root)
	return leaves
}

// declaredWrites is rule 1: a stage writes only the fields that it declares.
func (s *subject) declaredWrites() {
	titles, _ := s.Fields()
	for _, stage := range s.Stages {
		declared := slices.Concat(stage.Asks, stage.Writes)
		for _, name := range declared {
			if _, known := titles[name]; !known && name != procedure.Application {
				s.fault("%s writes %s, which the form does not have", stage.Name, name)
			}
		}

		switch {
		case stage.Settled != nil:
			s.fault("%s lists settled fields: declare what it writes", stage.Name)
		case stage.EditsForm != (len(declared) > 0 || stage.Recomputes) && stage.Amends == nil:
			s.fault("%s takes the form exactly when it declares fields or recomputes some", stage.Name)
		}

		for _, name := range slices.Sorted(maps.Keys(titles)) {
			filed := slices.Contains(declared, procedure.Application) && slices.Contains(s.Writable(""), name)
			// the intake replaces these
			if !stage.EditsForm || filed || slices.Contains(declared, name) || slices.Contains(s.Computed, name) {
				continue
			}
			w, err := s.Write(stage.Name, fmt.Appendf(nil, `{%q:"old"}`, name), fmt.Appendf(nil, `{%q:"new"}`, name))
			isAdopted := slices.Contains(slices.Collect(maps.Values(stage.Adopts)), name)
			if err != nil || len(w.Refused) != 1 || w.Changed != isAdopted {
				s.fault("%s can change %s, which it does not declare", stage.Name, name)
			}
		}
	}
}

// enteredOnce is rule 2: a field is written by the filing and its correction, or by one stage and its repeats. Any
// other stage that writes it is an amendment, or stands in rewrites.
func (s *subject) enteredOnce() {
	first := map[string]string{}
	for _, name := range s.Writable("") {
		first[name] = "the filing"
	}

	for _, stage := range s.Stages {
		for _, name := range stage.Asks {
			if first[name] == "" && stage.Amends == nil {
				first[name] = stage.Name
			}
		}
	}

	for _, stage := range s.Stages {
		for _, name := range slices.Concat(stage.Asks, stage.Writes) {
			if stage.Amends == nil && name != procedure.Application && first[name] != stage.Name &&
				!s.excepted(rewrites[stage.Name], name) {
				s.fault("%s writes %s again after %s", stage.Name, name, first[name])
			}
		}
	}
}

// namedAmendments is rule 3: an amendment says who may, until when, and needs a reason.
func (s *subject) namedAmendments() {
	for _, stage := range s.Amendments() {
		a := stage.Amends
		lacksForm := !stage.EditsForm && !a.Executing && !s.excepted(waivers, stage.Name)
		isAwaited := !stage.Optional && !s.excepted(owed, stage.Name)
		if lacksForm || isAwaited || !stage.Binding {
			s.fault("the amendment %s must take the form, be optional and be binding", stage.Name)
		}

		for _, seat := range append(slices.Collect(maps.Values(a.Deciders)), stage.Seat) {
			if (!slices.Contains(procedure.Roles(), seat.Role) && seat.Where != procedure.AtFiler) ||
				seat.Where == procedure.AtTarget {
				s.fault("the amendment %s has no decider", stage.Name)
			}
		}

		pack, _ := rules.Load(s.Pack)
		if a.Figure != "" {
			if f, known := pack.Figures[a.Figure]; !known || a.Deciders[f.Value] == (procedure.Seat{}) {
				s.fault("the figure %s names no decider of %s", a.Figure, stage.Name)
			}
		}
		if (len(a.During) == 0 && !a.Executing) || a.Closed == "" {
			s.fault("the amendment %s does not say until when, and what to do afterwards", stage.Name)
		}

		lacksReason := func(o procedure.Option) bool { return o.Effect == procedure.Forward && !o.Opinion }
		if slices.ContainsFunc(stage.Options, lacksReason) && !s.excepted(unreasoned, stage.Name) {
			s.fault("the amendment %s needs no reason", stage.Name)
		}
		if !slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Effect == procedure.Stop }) {
			s.fault("the amendment %s cannot be abandoned", stage.Name)
		}
	}
}

// naming are the words in the title of a text field that names a person or a firm.
var naming = regexp.MustCompile(`姓名|名单|人选|候选人|委员|书记|成员|代表$|[^个法]人$|人员$|的人|供应商$|哪些(供应商|社会组织)|社会组织$|机构$|单位$`)

// partiesAreReferences is rule 4: a typed name is declared in names, with what it is compared to.
func (s *subject) partiesAreReferences() {
	if s.Definition != "" { // its parties are units and accounts, and it compares no text
		return
	}
	fields := s.fields()
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		f := fields[name]
		typed := f.Type == "string" &&
			f.Format == "" &&
			f.OneOf == nil &&
			f.widget != "textarea" &&
			!strings.HasPrefix(f.widget, "unit")
		if typed && naming.MatchString(f.Title) && !strings.HasSuffix(f.Title, "编号") && !s.excepted(names, name) {
			s.fault("%s (%s) may name a person or a firm, and is not declared", name, f.Title)
		}
	}
}

// recusal is rule 5: whoever has filed a case answers no stage that can turn it down, and parties are
// excluded from something.
func (s *subject) recusal() {
	excludes := false
	for _, stage := range s.Stages {
		excludes = excludes || len(stage.Excludes) > 0
		advises := slices.Contains([]string{"consent/advice", "convention/study"}, string(s.Kind)+"/"+stage.Name)
		judges := stage.Amends == nil && !advises && slices.ContainsFunc(stage.Options, func(o procedure.Option) bool {
			return o.Answer == procedure.Object || o.Answer == procedure.Refuse || o.Effect == procedure.Back
		})
		for _, role := range slices.Concat([]procedure.Role{s.Initiator}, s.Also, s.ExOfficio) {
			if judges && !slices.Contains(s.ExOfficio, role) && !s.ExcludesApplicant(stage, role) &&
				!s.excepted(ownWork, stage.Name) {
				s.fault("%s judges an application, and does not exclude an applicant who is %s", stage.Name, role)
			}
		}
	}
	if named := s.intake.Parties != nil; s.Definition == "" && named != excludes {
		s.fault("its intake names parties exactly when a stage excludes some")
	}
}

// wayOn is rule 8: every stage has an answer that leads on, and who cannot withdraw is told why. A change that
// withdraws the application needs none: the case does not wait for it, and goes on if it is abandoned.
func (s *subject) wayOn() {
	for _, stage := range s.Stages {
		if s.Definition != "" && stage.Amends != nil && len(stage.Amends.BeforeExecution) > 0 {
			continue
		}
		if !slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Effect == procedure.Forward }) {
			s.fault("no answer to %s leads on", stage.Name)
		}
	}
	if _, known := s.Stage(s.Sealed); s.Sealed != "" && (!known || s.SealedWhy == "") {
		s.fault("it cannot be withdrawn after %s, and does not say what remains", s.Sealed)
	}
}

var (
	dayTitle   = regexp.MustCompile(`日期|日$|哪一?天`)
	moneyTitle = regexp.MustCompile(`金额|报价|价格$|预算|经费|保证金|款|（元）`)
)

// boundedValues is rule 9: every day and every sum of the form is refused when it is out of bounds.
func (s *subject) boundedValues() {
	fields := s.fields()
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		f, value := fields[name], ""
		switch {
		case slices.Contains(s.Computed, name): // nobody enters it
			continue
		case f.Type == "string" && f.OneOf == nil && f.widget != "textarea" &&
			(f.Format == "date" || f.widget == "date" || dayTitle.MatchString(f.Title)):
			value = `"9999-12-31"`
		case f.Type == "integer" &&
			(f.widget == "money" || (moneyTitle.MatchString(f.Title) && !strings.Contains(f.Title, "%"))):
			value = "100000000001"
		default:
			continue
		}
		if !s.refusedAtTheDoor(name, value) {
			s.fault("%s (%s) takes %s: give it the format date or the widget money", name, f.Title, value)
		}
	}
}

// refusedAtTheDoor puts a value into a field, at a stage that writes every field.
func (s *subject) refusedAtTheDoor(name, value string) bool {
	var root field
	_ = json.Unmarshal(s.Schema, &root) // fields has said so
	var nest func(f field, path []string) string

	nest = func(f field, path []string) string {
		switch {
		case f.Items != nil:
			return "[" + nest(*f.Items, path) + "]"
		case len(path) == 0:
			return value
		}
		return fmt.Sprintf(`{%q:%s}`, path[0], nest(f.Properties[path[0]], path[1:]))
	}

	p, path := s.Procedure, strings.Split(name, ".")
	p.Stages = []procedure.Stage{{Name: "any", Editing: procedure.Editing{EditsForm: true, Writes: path[:1]}}}
	w, err := p.Write("any", []byte(`{}`), []byte(nest(root, path)))
	return err == nil && len(w.Refused) == 1
}

// check says which rules a procedure breaks.
func check(p procedure.Procedure, intake hook.Intake) *subject {
	s := &subject{Procedure: p, intake: intake, used: map[exception]bool{}}
	for _, rule := range []func(){
		s.declaredWrites, s.enteredOnce, s.namedAmendments, s.partiesAreReferences, s.recusal, s.wayOn, s.boundedValues,
	} {
		rule()
	}
	return s
}
