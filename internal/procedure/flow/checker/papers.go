package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// checkAttachmentField refuses an attachment field in a register, whose readers could not open the files.
func (c *checker) checkAttachmentField(f flow.Field) {
	entered := func(e flow.Entry) bool { return slices.Contains(e.Fields, f.Name) }
	if f.Type == procedure.FieldFile && slices.ContainsFunc(c.d.RegisterEntries(), entered) {
		c.addFlaw("order.enter", "上传的材料保存在办件中，无法记入台账；可从台账打开办件查看")
	}
}

// checkEnclosures checks that a document encloses only files that the case has once, and that a resident gets it.
func (c *checker) checkEnclosures(i flow.Issue) {
	for _, name := range i.Encloses {
		switch f := c.d.Field(name); {
		case f == nil || f.Type != procedure.FieldFile || c.d.IsPerSet(*f):
			c.addFlaw("issue.encloses", "附件须为上传材料字段，且不得按单位或期次分别填写")
		case !i.Applicant:
			c.addFlaw("issue.encloses", "仅送达居民的文书可附材料；工作人员可在办件中直接查看")
		}
	}
}

// warnAboutOpenPapers warns of each paper of the application that everybody who sees the case can open.
func (c *checker) warnAboutOpenPapers() {
	for _, f := range c.d.Form {
		if f.Type == procedure.FieldFile && f.At == "" && len(f.Only) == 0 && !c.d.Confined {
			c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
			c.addWarning("papers.open",
				"本字段未设为保密，同单位及上级单位的其他人员也可下载。含证件、病历等个人信息的，请选择可查看的环节")
		}
	}
}

// papersHiddenFrom returns the papers of the application that the stage l may not open, although it can refuse the
// application. It leaves out those that the applicant chooses whether to share.
func papersHiddenFrom(d *flow.Definition, l *flow.Line) []string {
	refuses := func(a flow.Answer) bool { return d.MeaningOf(*l, a) == flow.MeansRefusal && l.Ask.DecidesCase(a) }
	if l.Ask == nil || !slices.ContainsFunc(l.Ask.Answers, refuses) {
		return nil
	}
	return slicex.FilterMap(d.Form, func(f flow.Field) (string, bool) {
		isPaper := f.Type == procedure.FieldFile && f.At == "" && f.Shared == ""
		return f.Name, isPaper && len(f.Only) > 0 && !slices.Contains(f.Only, l.Name)
	})
}

// showsPapersToDeciders reports whether every stage that can refuse the application may open its papers.
func showsPapersToDeciders(d *flow.Definition) bool {
	d = d.Expand()
	return !d.HasLine(func(l *flow.Line) bool { return len(papersHiddenFrom(d, l)) > 0 })
}

func (c *checker) warnAboutHiddenPapers(l flow.Line) {
	if hidden := papersHiddenFrom(c.d, &l); len(hidden) > 0 {
		c.addWarning("papers.hidden", "本环节可以不同意申请，但无权查看%s。请在该字段的「查看范围」中加入本环节",
			phrase.Join(hidden, c.d.FieldDisplayName))
	}
}
