package flow

import (
	"cmp"
	"slices"

	"gongzhi/procedure"
)

// Who has decided depends on the path. These variables of a document stand for the stage that has, in the case at hand.
const (
	CaseRefuser  = "case.refuser"  // the unit that has refused
	CaseReason   = "case.reason"   // its opinion; without a refusal, the words of the end that follows
	CaseAppeal   = "case.appeal"   // how a resident appeals against that unit's decision
	CaseApprover = "case.approver" // the unit that has consented last
	CaseHandler  = "case.handler"  // the unit that has answered last; it stands in where nobody has refused or consented
)

func variableFor(name string) string { return "{" + name + "}" }

func isDeciderVariable(name string) bool {
	return slices.Contains([]string{CaseRefuser, CaseReason, CaseAppeal, CaseApprover, CaseHandler}, name)
}

// namesDecider reports whether the document or the signature of a line depends on who has answered.
func (l Line) namesDecider() bool {
	return slices.ContainsFunc(l.Issue.variables(), isDeciderVariable) || l.Show != nil && l.Show.Signed == variableFor(CaseHandler)
}

func (l Line) isUnsigned() bool {
	return l.Issue != nil && l.Issue.Signed == "" || l.Show != nil && l.Show.Signed == ""
}

// signByDefault lets the unit that has decided sign the document or the notice of l.
func (d *Definition) signByDefault(l *Line) {
	end := d.endAfterDocuments(*l)
	switch {
	case l.Show != nil:
		l.Show.Signed = variableFor(CaseHandler)
	case end != nil && end.turnsDown():
		l.Issue.Signed = variableFor(CaseRefuser)
	default:
		l.Issue.Signed = variableFor(CaseApprover)
	}
}

// endAfterDocuments returns the end that follows l and any further documents, whatever their conditions, or nil.
func (d *Definition) endAfterDocuments(l Line) *End {
	for _, list := range d.allLists() {
		if at := lineIndex(list, l.Name); at >= 0 {
			return cmp.Or(findFirst(list[at:], func(o Line) bool { return o.Issue == nil }), &Line{}).End
		}
	}
	return nil
}

// deciders are the names of the stages that have last refused, consented and answered. Each may be empty.
type deciders struct{ refuser, approver, handler string }

// findDeciders returns who has decided when a case comes to the line l. It relies on values having the answers in the order in
// which they were given. A refusal no longer counts once it is overruled or the application has been corrected.
func (d *Definition) findDeciders(l Line, values Values) (found deciders) {
	for _, v := range values {
		s := d.Stage(v.Name)
		if s == nil || s.Answer(procedure.Answer(v.Is)) == nil {
			continue
		}
		a := s.Answer(procedure.Answer(v.Is))
		if a.Overrules || s.Corrects {
			found.refuser = ""
		}
		if !s.decidesCase() || s.System != "" {
			continue
		}
		switch d.meaningOf(*d.Line(v.Name), *a) {
		case MeansRefusal:
			found.refuser = v.Name
		case MeansConsent:
			found.approver = v.Name
		}
		if !s.Corrects && (l.Show == nil || !d.isLater(v.Name, l.Name)) { // a notice that is displayed again keeps its signature
			found.handler = v.Name
		}
	}
	return found
}

// resolveDeciders returns the document of l, in which the variables for who has decided are replaced by those of that stage.
func (d *Definition) resolveDeciders(l Line, values Values) *Issue {
	if !l.namesDecider() {
		return l.Issue
	}
	found := d.findDeciders(l, values)
	unitOf := func(stage string) string {
		if stage = cmp.Or(stage, found.handler); stage == "" {
			return variableFor(CaseHost)
		}
		return variableFor(stage + "." + procedure.PartUnit)
	}
	reason := cmp.Or(d.endAfterDocuments(l), &End{Text: "（无）"}).Text
	if found.refuser != "" {
		reason = variableFor(found.refuser + "." + procedure.PartOpinion)
	}
	texts := map[string]string{CaseRefuser: unitOf(found.refuser), CaseReason: reason, CaseApprover: unitOf(found.approver),
		CaseHandler: unitOf(""), CaseAppeal: describeAppeal(d.postAt(cmp.Or(found.refuser, found.handler), values))}
	resolve := func(name string) string { return cmp.Or(texts[name], variableFor(name)) }
	issue := *l.Issue
	issue.To = replaceVariables(issue.To, resolve)
	issue.Text = replaceVariables(issue.Text, resolve)
	issue.Signed = replaceVariables(issue.Signed, resolve)
	return &issue
}

// postAt returns the post that has held a stage in a case with these values. The empty stage is the filing.
func (d *Definition) postAt(stage string, values Values) procedure.Role {
	s := d.Stage(stage)
	if s == nil {
		return d.Starts[0]
	}
	if named := values.Get(s.Who.At).Holders; len(named) > 0 && named[0].Role != "" {
		return named[0].Role
	}
	return d.Seat(s.Who).Role
}

// describeAppeal returns the sentence that tells a resident how to appeal against the decision of a post. The district's government
// reviews the decisions of its streets and departments. A community and a Party body are no administrative organs, so there is
// neither review nor suit. The periods are those of 行政复议法 article 20 and 行政诉讼法 article 46.
func describeAppeal(post procedure.Role) string {
	reviewer := "本区人民政府"
	switch {
	case post.Level() == procedure.Community:
		return "有不同意见的，可以向所在的街道办事处反映。"
	case post == procedure.StreetParty || post == procedure.Organisation || post == procedure.AdmissionOffice:
		return "有不同意见的，可以向作出决定的单位或者它的上级反映。"
	case post == procedure.GovernmentOffice:
		reviewer = "上一级人民政府"
	}
	return "不服本决定的，可以自收到本文书之日起 60 日内向" + reviewer + "申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。"
}

// AnsweringUnit returns the value by which a walk keeps the name of the unit that has answered a stage, or nil if no notice needs it.
// A document does not: its reader takes the name from the event log.
func (d *Definition) AnsweringUnit(stage, name string) Values {
	if !slices.ContainsFunc(d.Lines(), func(l *Line) bool { return l.Show != nil && l.namesDecider() }) {
		return nil
	}
	return Values{{Name: stage + "." + procedure.PartUnit, Is: name}}
}

// Signer returns who signs the notice of the line l, in a case with these values that the unit host has filed.
func (d *Definition) Signer(l Line, host string, values Values) string {
	switch l.Show.Signed {
	case "", variableFor(CaseHost):
		return host
	case variableFor(CaseHandler):
		return cmp.Or(values.Get(d.findDeciders(l, values).handler+"."+procedure.PartUnit).Is, host)
	}
	return l.Show.Signed
}
