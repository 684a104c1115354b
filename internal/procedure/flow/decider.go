package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Which office has decided a case depends on the path that the case took. A document template can use these variables
// to name that office and its reasons.
const (
	CaseRefuser = "case.refuser" // the unit that has refused
	CaseReason  = "case.reason"  // its opinion; without a refusal, the words of the end that follows
	CaseAppeal  = "case.appeal"  // how a resident appeals: see Definition.Appeal
	// the unit that has consented last, or all that have done so in a `side` or an `each`
	CaseApprover = "case.approver"
	// the unit that has answered last; it stands in where nobody has refused or consented
	CaseHandler = "case.handler"
)

// defaultAppeal names no remedy and no period, because these depend on the law of each procedure.
const defaultAppeal = "如有异议，可向作出决定的单位或其上级单位反映。"

// VariableFor returns the name as a text quotes it: in braces.
func VariableFor(name string) string { return "{" + name + "}" }

func unitVariable(stage string) string { return VariableFor(stage + "." + procedure.PartUnit) }

func isDeciderVariable(name string) bool {
	return slices.Contains([]string{CaseRefuser, CaseReason, CaseAppeal, CaseApprover, CaseHandler}, name)
}

// NamesDecider reports whether the document or the signature of a line depends on who has answered.
func (l Line) NamesDecider() bool {
	return slices.ContainsFunc(l.Issue.Variables(), isDeciderVariable) ||
		(l.Show != nil && l.Show.Signed == VariableFor(CaseHandler))
}

// IsUnsigned reports whether l is a document or a notice without a signature.
func (l Line) IsUnsigned() bool {
	return (l.Issue != nil && l.Issue.Signed == "") || (l.Show != nil && l.Show.Signed == "")
}

// signByDefault lets the unit that has decided sign the document or the notice of l.
func (d *Definition) signByDefault(l *Line) {
	end := d.EndAfterDocuments(*l)
	switch {
	case l.Show != nil:
		l.Show.Signed = VariableFor(CaseHandler)
	case end != nil && end.TurnsDown():
		l.Issue.Signed = VariableFor(CaseRefuser)
	default:
		l.Issue.Signed = VariableFor(CaseApprover)
	}
}

// EndAfterDocuments returns the end that follows l and any further documents, whatever their conditions, or nil.
func (d *Definition) EndAfterDocuments(l Line) *End {
	for _, list := range d.allLists() {
		if at := LineIndex(list, l.Name); at >= 0 {
			return cmp.Or(slicex.Locate(list[at:], func(o Line) bool { return o.Issue == nil }), &Line{}).End
		}
	}
	return nil
}

// deciders are the names of the stages that have last refused, consented and answered. Each may be empty.
type deciders struct{ refuser, approver, handler string }

// findDeciders returns who has decided when a case comes to the line l. It relies on values having the answers in the
// order in which they were given. A refusal no longer counts once it is overruled or the application has been
// corrected. One that is only advice counts if it ends the case.
func (d *Definition) findDeciders(l Line, values Values) (found deciders) {
	for _, v := range values {
		s, a := d.Stage(v.Name), d.AnswerOf(v)
		if a == nil {
			continue
		}

		if a.Overrules || s.Corrects {
			found.refuser = ""
		}
		if !s.DecidesCase(*a) || s.System != "" {
			continue
		}

		line := *d.Line(v.Name)
		switch means := d.MeaningOf(line, *a); {
		case means == MeansRefusal && (line.Nonbinding == "" || d.leadsToRefusal(*a)):
			found.refuser = v.Name
		case means == MeansConsent:
			found.approver = v.Name
		}

		// a notice that is displayed again keeps its signature
		if !s.Corrects && (l.Show == nil || !d.IsLater(v.Name, l.Name)) {
			found.handler = v.Name
		}
	}
	return found
}

// AnswerOf returns the answer that the value of a stage stands for, or nil.
func (d *Definition) AnswerOf(v Value) *Answer {
	if s := d.Stage(v.Name); s != nil {
		return s.Answer(procedure.Answer(v.Is))
	}
	return nil
}

// LastApprovers returns the stage that gave the last consent before the line l. If several bodies consented in
// parallel, it returns one stage for each. It ignores stages that run parallel to l, and nonbinding stages in an
// `each` that l is not in.
func (d *Definition) LastApprovers(l Line, values Values) (stages []string) {
	for _, o := range d.Lines() {
		a := d.AnswerOf(values.Get(o.Name))
		precedes := a != nil && !d.IsLater(o.Name, l.Name) && !d.AreParallel(o.Name, l.Name)
		isAdviser := o.Nonbinding != "" && d.EachAround(o.Name) != nil && d.EachAround(o.Name) != d.EachAround(l.Name)
		if precedes && !isAdviser && IsHumanStage(o) && o.Ask.DecidesCase(*a) && d.MeaningOf(*o, *a) == MeansConsent {
			isReplaced := func(name string) bool { return !d.AreParallel(name, o.Name) || d.IsSameBody(name, o.Name) }
			stages = append(slices.DeleteFunc(stages, isReplaced), o.Name)
		}
	}
	return stages
}

// unitConsents returns the last consents of the units that have ended their list in an `each` within t, before the line
// l. Their Text is the name of the body that was asked, if it is the lane's unit or one that the lane has named.
func (d *Definition) unitConsents(l Line, t *Track) (consents Values) {
	for _, done := range t.Done {
		for _, inner := range done.Inner {
			consents = append(consents, d.unitConsents(l, inner)...)
			for _, stage := range d.LastApprovers(l, inner.Walk.Known) {
				each, known := d.EachAround(stage), inner.Walk.Known
				if each != nil && each.Name == done.Line && each != d.EachAround(l.Name) &&
					inner.Walk.IsOver(each.Each.Do) {
					asked := known.Get(d.Stage(stage).Who.At).Holders
					body := phrase.If(len(asked) == 1,
						phrase.Join(asked, func(h procedure.Holder) string { return h.UnitName }))
					body = strings.ReplaceAll(body, "{", "｛") // a name is no variable
					consents = append(consents, Value{Name: stage, Is: known.Get(stage).Is, Text: body})
				}
			}
		}
	}
	return consents
}

// NameJointApprovers returns the document of l with all bodies that have consented in a `side` or an `each` in the
// place of CaseApprover, in the order of their lanes. t is the track of the whole case. It returns nil if the document
// does not name the approver, or one body has consented last outside an `each`.
func (d *Definition) NameJointApprovers(l Line, values Values, t *Track) *Issue {
	consents := d.unitConsents(l, t)
	stages := d.LastApprovers(l, values.With(consents...))
	var units []string
	for _, stage := range stages {
		if consents.Get(stage).Name == "" {
			units = append(units, unitVariable(stage))
		}
		for _, v := range consents { // the units of one `each` may have consented last at different stages
			units = slicex.AppendMissing(units,
				phrase.If(d.EachAround(v.Name) == d.EachAround(stage), cmp.Or(v.Text, unitVariable(v.Name))))
		}
	}

	if len(stages) == 0 || (len(stages) == 1 && consents.Get(stages[0]).Name == "") ||
		!slices.Contains(l.Issue.Variables(), CaseApprover) {
		return nil
	}
	issue, replacer := *l.Issue, strings.NewReplacer(VariableFor(CaseApprover), strings.Join(units, "、"))
	issue.To, issue.Text = replacer.Replace(issue.To), replacer.Replace(issue.Text)
	if !d.IsSignedByChooser(l, values) {
		issue.Signed = replacer.Replace(issue.Signed)
	}

	return &issue
}

// IsSameBody reports whether two stages are asked of the same unit. In the whole district different posts
// have different units.
func (d *Definition) IsSameBody(a, b string) bool {
	w, o := d.Stage(a).Who, d.Stage(b).Who
	return w.At == o.At &&
		slices.Equal(w.Units, o.Units) &&
		(w.Role == o.Role || procedure.Where(w.At) != procedure.AtDistrict) &&
		(w.At != Unit || d.EachAround(a) == d.EachAround(b))
}

// resolveDeciders returns the document of l, in which the variables for who has decided are replaced by
// those of that stage.
func (d *Definition) resolveDeciders(l Line, values Values) *Issue {
	if !l.NamesDecider() {
		return l.Issue
	}

	found := d.findDeciders(l, values)
	unitOf := func(stage string) string {
		if stage = cmp.Or(stage, found.handler); stage == "" {
			return VariableFor(CaseHost)
		}
		return unitVariable(stage)
	}

	reason := cmp.Or(d.EndAfterDocuments(l), &End{Text: "（无）"}).Text
	if found.refuser != "" {
		reason = VariableFor(found.refuser + "." + procedure.PartOpinion)
	}

	texts := map[string]string{
		CaseRefuser:  unitOf(found.refuser),
		CaseReason:   reason,
		CaseApprover: unitOf(found.approver),
		CaseHandler:  unitOf(""),
		CaseAppeal:   cmp.Or(d.Appeal, defaultAppeal),
	}

	resolve := func(name string) string { return cmp.Or(texts[name], VariableFor(name)) }
	issue := *l.Issue
	issue.To = ReplaceVariables(issue.To, resolve)
	issue.Text = ReplaceVariables(issue.Text, resolve)
	if d.IsSignedByChooser(l, values) {
		issue.Signed = VariableFor(CaseHandler)
	}

	issue.Signed = ReplaceVariables(issue.Signed, resolve)
	return &issue
}

// IsSignedByChooser reports whether the document of l is signed by the last stage that handled the case, instead of the
// approver. That is so if an answer other than that stage's first led directly to l. The document then reports that
// stage's decision, such as the end of a mediation.
func (d *Definition) IsSignedByChooser(l Line, values Values) bool {
	stage := d.findDeciders(l, values).handler
	isChoice := func(a Answer) bool { return string(a.Answer) == values.Get(stage).Is && a.Then == l.Name }
	return l.Issue.Signed == VariableFor(CaseApprover) && stage != "" &&
		slices.ContainsFunc(d.Stage(stage).Answers[1:], isChoice)
}

// AnsweringUnit returns the value by which a walk keeps the name of the unit that has answered a stage, or nil if no
// notice needs it. A document does not: its reader takes the name from the event log.
func (d *Definition) AnsweringUnit(stage, name string) Values {
	if !d.HasLine(func(l *Line) bool { return l.Show != nil && l.NamesDecider() }) {
		return nil
	}
	return Values{{Name: stage + "." + procedure.PartUnit, Is: name}}
}

// Signer returns who signs the notice of the line l, in a case with these values that the unit host has filed.
func (d *Definition) Signer(l Line, host string, values Values) string {
	switch l.Show.Signed {
	case "", VariableFor(CaseHost):
		return host
	case VariableFor(CaseHandler):
		return cmp.Or(values.Get(d.findDeciders(l, values).handler+"."+procedure.PartUnit).Is, host)
	}
	return l.Show.Signed
}
