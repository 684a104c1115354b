package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A change that needs two people is reported in fields of one stage, and verified at another. The verifying stage
// adopts the reported values as they are, so what is verified is what is used.

// reportedFields returns the fields whose values the stage adopts.
func (s *Stage) reportedFields() []string {
	return slicex.FilterMap(s.Updates, func(name string) (string, bool) { return s.Adopts[name], s.Adopts[name] != "" })
}

// ReportsOf returns the fields from which some stage adopts a value for one of the given fields.
func (d *Definition) ReportsOf(fields []string) (reported []string) {
	for _, l := range d.Lines() {
		for _, name := range fields {
			if l.Ask != nil && l.Ask.Adopts[name] != "" {
				reported = slicex.AppendMissing(reported, l.Ask.Adopts[name])
			}
		}
	}
	return reported
}

// finalReports returns the rules that a reported value cannot be corrected once it has been verified, because the field
// that has adopted it would keep the wrong value.
func (d *Definition) finalReports() (finals []procedure.Final) {
	for _, l := range d.Lines() {
		if l.Ask == nil {
			continue
		}
		for _, name := range l.Ask.reportedFields() {
			finals = append(finals, d.finalReport(cmp.Or(d.Field(name), &Field{}), l.Name))
		}
	}
	return finals
}

func (d *Definition) finalReport(reported *Field, verifying string) procedure.Final {
	isVerified := func(p procedure.Progress) bool {
		for _, exit := range slices.Backward(p.Exits) {
			if exit.Stage == verifying || (exit.Stage == reported.At && exit.Answer != procedure.Abandon) {
				return exit.Stage == verifying
			}
		}
		return false
	}

	instead := "请更正采用该内容的字段"
	if reporting := d.Stage(reported.At); reporting != nil && reporting.Anytime {
		instead = "如需更改，请办理「" + reporting.Title + "」"
	}
	return procedure.Final{
		Trigger: procedure.Trigger{Fields: []string{reported.Name}, Once: isVerified},
		Why:     "「" + reported.Title + "」已经核实",
		Basis:   procedure.Basis{Text: "系统默认：更正报告的内容不改变已采用的内容", Tag: rules.Default},
		Instead: instead,
	}
}

// checkReportedChange adds a finding if a stage reports values that would change nothing when they are adopted.
func (r *FormReader) checkReportedChange() {
	d := r.Definition
	var asked []Field
	for _, f := range d.Form {
		for _, name := range d.ReportsOf([]string{f.Name}) {
			reported, value := d.Field(name), r.Values.Get(name).Is
			if reported.At != r.who.Stage {
				continue
			}
			if value != "" && value != r.Values.Get(f.Name).Is {
				return
			}
			asked = append(asked, *reported)
		}
	}

	isBlocking := func(f procedure.Finding) bool { return f.Level == procedure.Block }
	if len(asked) > 0 && !slices.ContainsFunc(r.Findings, isBlocking) {
		r.addError("amend.unchanged", asked[len(asked)-1], "所填内容与现有的相同，无需变更")
	}
}
