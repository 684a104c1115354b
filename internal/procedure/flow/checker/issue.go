package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// announcements returns the decision that each step (Line) tells of, by name.
func announcements(d *flow.Definition) map[string]flow.Meaning {
	says := map[string]flow.Meaning{}
	for _, l := range d.Lines() {
		switch {
		case l.HasUndeclaredLetter():
			says[l.Name] = d.GuessAnnouncement(*l)
		case l.Issue != nil:
			says[l.Name] = l.Issue.Means
		case l.Show != nil:
			says[l.Name] = flow.ReadDecision(l.Show.Title, l.Show.Text)
		case l.Enter != nil:
			says[l.Name] = flow.ReadDecision(l.Enter.State)
		case l.Copy != nil:
			says[l.Name] = flow.ReadDecision(l.Copy.Why)
		case l.End != nil:
			says[l.Name] = flow.ReadDecision(l.End.Text)
		}
	}
	return says
}

// warnAboutMisleadingLetter warns of a letter that reads as a decision other than the one that it declares.
func (c *checker) warnAboutMisleadingLetter(i *flow.Issue) {
	worded := flow.ReadDecision(i.Title, i.Text)
	if i.Means != "" && worded != "" && worded != i.Means {
		c.addWarning("issue.wording", "文书字面表示%s，但其含义为%s。请核对", flow.LetterWords[worded], flow.LetterWords[i.Means])
	}
}

// documentRequirements is DocumentInputs plus the private fields, which must have values too.
func documentRequirements(d *flow.Definition, l flow.Line) []string {
	return append(d.DocumentInputs(l),
		slices.DeleteFunc(l.Issue.Variables(), func(name string) bool { return !d.IsPrivate(name) })...)
}

// checkIssue checks the texts of the document that line l issues, and that it may quote each field and
// answer that it uses.
func (c *checker) checkIssue(l flow.Line, in listContext) {
	i := l.Issue
	c.requireText(i.Title, "文书标题", 60)
	c.checkLength(i.To, "主送对象", 100)
	c.requireText(i.Text, "文书正文", 4000)
	c.requireText(i.Signed, "落款", 100)
	if i.Means != "" && flow.LetterWords[i.Means] == "" {
		c.addFlaw("issue.means", "请选择文书的含义：批准、不予批准或不作决定")
	}

	for _, name := range i.Variables() {
		if c.d.DescribeDottedName(name) == "" {
			c.checkVariable(name, in)
		}
		switch f := c.d.Field(name); {
		case f == nil:
		case f.ForStaff() && i.Applicant:
			c.addFlaw("computed.private", "%s不得向居民显示，不可写入送达居民的文书", c.d.DisplayName(name))
		case len(f.Only) > 0 && c.d.IsPerSet(*f):
			c.addFlaw("form.private", "「%s」为保密字段，且是%s，不得写入文书", f.Title, c.d.DescribeSets(f.At))
		case f.Type == procedure.FieldRows && c.d.IsPerSet(*f):
			c.addFlaw("side.sets", "表格「%s」是%s，无法写入文书", f.Title, c.d.DescribeSets(f.At))
		case len(f.Only) > 0 && c.d.AreParallel(l.Name, f.At):
			c.addFlaw("side.shared", "本步骤与%s同时办理，无法引用对方填写的「%s」", c.d.DisplayName(f.At), f.Title)
		}
	}

	c.checkEnclosures(*i)
	for _, stage := range c.d.QuotedStages(l) {
		if c.d.EachAround(stage) != nil {
			c.addFlaw("text.unknown", "%s由各单位分别办理，文书无法引用其意见和办理单位", c.d.DisplayName(stage))
		}
	}
}

// checkQuotedAnswers checks that the answers which a document quotes have the parts that it quotes.
func (e *explorer) checkQuotedAnswers(l flow.Line, values flow.Values) {
	for _, name := range l.Issue.Variables() {
		stage, part := e.d.SplitAnswerVariable(name)
		answer := procedure.Answer(values.Get(stage).Is)
		kit, _ := e.compiled.Stage(stage)
		o := slicex.Locate(kit.Options, func(o procedure.Option) bool { return o.Answer == answer })
		switch {
		case stage == "":
		case answer == procedure.Silent:
			e.addFlaw("text.unknown", "到达本步骤时，%s可能到期未答复，「%s」将无内容",
				e.d.DisplayName(stage), e.d.DescribeDottedName(name))
		case slices.ContainsFunc(e.flaws, func(f flow.Flaw) bool {
			return f.Code == "text.reason" && f.Line == l.Name
		}):
			// The flaw "text.reason" is already reported for this line, and gives better advice.
		case part == procedure.PartOpinion && o != nil && !o.Opinion:
			e.addFlaw("text.unknown",
				"文书引用了%s的意见，但答复「%s」未要求填写意见。如需载明不予批准的理由，请改用「%s」；否则请将该答复设为须填写意见",
				e.d.DisplayName(stage), o.Label, flow.CaseWords[flow.CaseReason])
		}
	}
}
