package papers

import (
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

//go:embed assignment.txt
var assignmentText string

// Assignment holds the placeholders of the letter that gives admitted work to one community (任务书).
type Assignment struct {
	Letter
	Terms
	Community string `doc:"社区,required" help:"接收任务的社区"`
	Beginning string `doc:"开始要求" help:"对社区开始时间的要求，可为空"`
	Contact   string `doc:"联系人" help:"申请单位的联系人"`
}

func (s Source) defineAssignment() document.Kind {
	sample := sampleFile()
	return define(s, document.Spec[Assignment]{
		Key:         "admission.assignment",
		Title:       "任务书",
		RedHeadText: assignmentText,
		Sample:      sample.assignment(*sample.Publication, sample.Work.Communities[0]),
	}, listAssignments)
}

// listAssignments returns the assignments that the reader may see. A community sees its own, and a street those of its
// communities. Between the decision and the publication, the district's offices see drafts.
func listAssignments(f caseFile) (all []document.Document[Assignment]) {
	seesAll := slices.ContainsFunc(f.readerPosts, f.isOfDistrict)
	isDraft := f.Admission != nil && f.Publication == nil && f.End == nil
	if f.isUndecided() || (isDraft && !seesAll) {
		return []document.Document[Assignment]{{WaitsFor: "准入并公布后"}}
	}

	act := f.Publication
	if isDraft {
		act = &admissions.Act{Seq: f.Admission.Seq, At: f.ChangedAt, Unit: f.Office}
	}
	if act == nil {
		return nil
	}

	for _, code := range f.Work.Communities {
		isAbove := func(p record.Post) bool { return strings.Contains(f.Units[code].Path, "/"+p.Unit+"/") }
		if !seesAll && !slices.ContainsFunc(f.readerPosts, isAbove) {
			continue
		}

		d := document.Document[Assignment]{
			ID:      fmt.Sprintf("%d-%s", act.Seq, code),
			Title:   f.UnitName(code, act.At) + "任务书",
			At:      act.At,
			Draft:   isDraft,
			Parties: []string{f.Units.Successor(code)},
			Data:    func(context.Context) (Assignment, error) { return f.assignment(*act, code), nil },
		}
		if isDraft {
			d.Title += "（草稿）"
		}
		all = append(all, markIfEnded(f, d))
	}
	return all
}

// isOfDistrict reports whether a post belongs to the applicant or the district, and not to a street or a community.
func (f caseFile) isOfDistrict(p record.Post) bool {
	level := f.Units[p.Unit].Level
	isLocal := level == procedure.Street || level == procedure.Community
	return !isLocal || p.Unit == f.District || p.Unit == f.Unit
}

// assignment returns the letter to one community, as it is issued by act. It dates the work as the list does, whereas
// the reply keeps the dates that the joint meeting has decided.
func (f caseFile) assignment(act admissions.Act, community string) Assignment {
	f.Work.Start = cmp.Or(f.FirstDay, f.Work.Start)

	standing := f.describeEnd()
	if f.Publication == nil {
		standing = "草稿：本事项尚未公布，不得下达。"
	}
	return Assignment{
		Letter:    f.letter(act, standing),
		Terms:     f.terms(),
		Community: f.UnitName(community, act.At),
		Beginning: describeBeginning(f.Work, act.At),
		Contact:   asSentence(f.Work.Contact),
	}
}

// describeBeginning tells a community when to begin, as far as the dates of the work do not say it.
func describeBeginning(w admissions.Work, issued time.Time) string {
	day := calendar.DateOf(issued)
	switch {
	case w.IsEmergency && hasFinished(w, day):
		return "本项工作已结束，无须再次开展。"
	case w.IsEmergency && w.Fen > 0:
		return "请按紧急通知的要求开展，无须等待经费到位。"
	case w.IsEmergency:
		return "请按紧急通知的要求开展。"
	case w.Fen > 0:
		return "请在经费到位后确认接收，经费到位前无须开展。"
	}
	return ""
}
