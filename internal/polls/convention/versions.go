package convention

import (
	"slices"

	"gongzhi/internal/procedure"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a
// convention's revision differ from the current one.

// The ways in which version 1 differs from version 2.
const (
	// RejectionEndsCase means that the case closes as soon as a meeting is entered that has not adopted the convention.
	RejectionEndsCase procedure.Difference = "rejection ends the case"
)

// The ways in which version 2 differs from today's steps.
const (
	// FilerStudiesOwnDraft means that a Party secretary is asked about a draft that she has filed herself.
	FilerStudiesOwnDraft procedure.Difference = "the filer studies her own draft"
	// MeetingAwaitsNotice means that every meeting is called on the platform, and can be entered only after the period
	// of that notice.
	MeetingAwaitsNotice procedure.Difference = "the meeting awaits its notice"
	// ReportIsATask means that the committee sends an adopted convention to the street in a task of its own.
	ReportIsATask procedure.Difference = "the report is a task"
)

var versions = procedure.Versions{
	{RejectionEndsCase},
	{FilerStudiesOwnDraft, MeetingAwaitsNotice, ReportIsATask},
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	p.Graph = drawFlowchart(p.Differences)
	p.EditStage(MeetingAwaitsNotice, Draft, func(s *procedure.Stage) {
		s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == CalledOnPaper })
	})
	p.EditStage(MeetingAwaitsNotice, Assembly, func(s *procedure.Stage) {
		s.Undated = "通知期满后召开，日期由居民委员会确定"
	})
	p.EditStage(ReportIsATask, Assembly, func(s *procedure.Stage) { s.Options[0].Then = []string{Report.Name} })
}
