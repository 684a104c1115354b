package flow

import (
	"cmp"
	"regexp"
	"slices"

	"gongzhi/procedure"
)

// A definition does not declare whether a letter or notice grants or refuses the application, so this file infers that
// from its Chinese wording. Running cases depend on readDecision and interimPattern for their letters, so a change of
// the patterns needs a workflow version gate (package gate).
var (
	sentencePattern = regexp.MustCompile(`[^。；;\n]+`)
	// hedgePattern matches text that does not announce a decision. That is a whole sentence which passes the matter on
	// or only names a level that has consented. It is also the rest of a sentence from a clause about a condition, a
	// plan, an earlier decision, the receipt of the application, or a refusal that answers a request.
	hedgePattern = regexp.MustCompile(`.*([上已现转，]报|提请|报[请送])[^，经]{0,10}(审批|审核|审定|决定|批准).*|` +
		`[^，]*(如[果有不对未需您你]|若|拟|是否|将|待|尚|须|初[审步核]|部分|的，|[准意过]以?后|未经|[逾过]期|否则|此前|撤[销回]|终止|停[发止]|` +
		`(^|[^予]|准予)受理|补正|不予(公开|处罚|立案|提供|退)).*|^..已同意$`)
	denialPattern = regexp.MustCompile(`(不|未|没有|无法|难以)[能获得予被以作]*(批准|同意|通过|核准|准予|安排|考虑|录[取用])|不予|驳回|拒绝|退件|无法办理|不符合.{0,8}条件`)
	grantPattern  = regexp.MustCompile(
		`(已经?|现|决定|予以?|获得?|被|关于|审[批核]|，|^)(批准|同意|核准)|(批准|同意)[您你该]|准予|获批|` +
			`(审[批核查]|申请|已经?|^)通过(审|，|$)|(决定|确认|现|予以)(给予|发放|救助|补助|资助|报销|许可)|` +
			`批准决定|(批准|许可|同意|发放|领取|录用)(通知|证|书|公告)|^已?(发放|报销|支付|付款|准假)中?$|^在保$|[已现]予备案|兹证明|已被?录[取用]`,
	)
	// A letter is interim if it confirms a receipt, invites, asks for something or tells of the progress.
	interimPattern = regexp.MustCompile(
		`收[件到悉]|接收|提[交供醒]|补[充交齐]|公示|[面约]谈|[面笔]试|听证|[核调检协]查|考察|勘|评[审估议]|体检|验收|` +
			`会议|参加|征求|[延改]期|延长|进[度展]|正在|另行|[转移][交送办]|缴|整改|材料领取|领取材料`,
	)
)

// readDecision finds the first of the texts that announces a decision, and returns MeansConsent or MeansRefusal. It
// returns "" if that text announces both, or if no text announces either.
func readDecision(texts ...string) Meaning {
	for _, text := range texts {
		var found []Meaning
		for _, sentence := range sentencePattern.FindAllString(text, -1) {
			switch sentence = hedgePattern.ReplaceAllString(sentence, ""); {
			case denialPattern.MatchString(sentence):
				found = append(found, MeansRefusal)
			case grantPattern.MatchString(sentence):
				found = append(found, MeansConsent)
			}
		}
		if found = slices.Compact(found); len(found) > 0 {
			return Meaning(textIf(len(found) == 1, string(found[0])))
		}
	}
	return ""
}

// mayGrant is the meaning of a letter to the applicant whose wording neither decides nor says that it is interim. Such
// a letter counts as a grant if the application has been consented to when it is issued. That is enough for a warning,
// but not for voiding the letter.
const mayGrant Meaning = "may grant"

// announcements returns the decision that each step (Line) announces, by name. If the wording of a letter announces
// none, it is inferred from the letter's position among the steps.
func (d *Definition) announcements() map[string]Meaning {
	says := map[string]Meaning{}
	for _, l := range d.Lines() {
		if says[l.Name] = l.announces(); says[l.Name] != "" || l.Issue == nil {
			continue
		}
		refusesTo := func(a Answer) bool { return a.Means == MeansRefusal && a.Then == l.Name }
		words, end := l.Issue.Title+"。"+l.Issue.Text, cmp.Or(d.endAfterDocuments(*l), &End{})
		isToApplicant := l.Issue.Applicant || l.Issue.To == "" || len(variablesIn(l.Issue.To)) > 0
		switch {
		case end.turnsDown() || d.hasAnswer(refusesTo):
			says[l.Name] = MeansRefusal
		case isToApplicant && !hedgePattern.MatchString(words) && !interimPattern.MatchString(words):
			says[l.Name] = mayGrant
		}
	}
	return says
}

// announces returns the decision that a letter, notice, register entry, copy or end tells of, or "" if
// it tells of none.
func (l Line) announces() Meaning {
	switch {
	case l.Issue != nil:
		return readDecision(l.Issue.Title, l.Issue.Text)
	case l.Show != nil:
		return readDecision(l.Show.Title, l.Show.Text)
	case l.Enter != nil:
		return readDecision(l.Enter.State)
	case l.Copy != nil:
		return readDecision(l.Copy.Why)
	case l.End != nil:
		return readDecision(l.End.Text)
	}
	return ""
}

// Grants reports whether the line l issues a letter that grants the application, and that a later refusal would void.
// It is false for the letter of a single period, and for one that needs no approval.
func (d *Definition) Grants(l Line) bool {
	if l.Issue == nil || l.Unapproved != "" || d.isPeriodic(l) || interimPattern.MatchString(l.Issue.Title) {
		return false
	}
	appliesToo := func(o *Line) bool { return len(o.When) == 0 || equalJSON(o.When, l.When) }
	refusesNext := func(o *Line) bool { return o.TurnsDown() && o.End == d.endAfterDocuments(l) && appliesToo(o) }
	refuses := readDecision(l.Issue.Text) == MeansRefusal || d.hasLine(refusesNext)
	return !refuses && l.announces() == MeansConsent
}

// VoidingLetter returns the letter that withdraws the letter grant when the case is turned down at the line end. It has
// the same addressee, and quotes the refuser's opinion as the reason. Unless the refusing answer is marked as Told, the
// text of the end replaces that opinion if the letter goes to the applicant or the refusing stage is internal.
func (d *Definition) VoidingLetter(grant procedure.IssuedLetter, end Line, values Values) procedure.IssuedLetter {
	const title = "case.voided"
	reason := variableFor(CaseReason)
	refuser := d.findDeciders(end, values).refuser
	if refuser != "" && (grant.Applicant || d.Stage(refuser).Internal) && !d.answerOf(values.Get(refuser)).Told {
		reason = end.End.Text
	}

	issue := Issue{
		Title:     "撤销{" + title + "}的通知",
		Signed:    variableFor(CaseRefuser),
		Applicant: grant.Applicant,
		Text: "本办件最终未获通过，此前出具的《{" + title + "}》予以撤销，自即日起不再有效。\n理由：" + reason +
			textIf(d.Public, "\n{case.appeal}"),
	}

	letter := d.Letter(Line{Name: end.Name, Issue: &issue}, values.With(Value{Name: title, Is: grant.Title}))
	letter.Line = grant.Line
	letter.Subject = grant.Subject
	letter.To = grant.To
	letter.Withdraws = true
	for _, name := range variablesIn(grant.To) {
		letter.Values[name] = cmp.Or(letter.Values[name], grant.Values[name])
		letter.Private = appendMissing(letter.Private, textIf(slices.Contains(grant.Private, name), name))
	}

	return letter
}

// TurnsDown reports whether the line l ends the case with its application turned down.
func (l Line) TurnsDown() bool { return l.End != nil && l.End.turnsDown() }
