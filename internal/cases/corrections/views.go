package corrections

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/internal/required"
)

// This file builds what the console shows about corrections (更正), which fix values that were entered by mistake:
// what the user may correct, the corrections so far, and a preview of the consequences of a new one.

// CorrectionsView is what can be corrected in a case, and what has been.
type CorrectionsView struct {
	Fields    []CorrectableField   `json:"fields" doc:"the fields that have been entered or left empty so far, and that the session may read"`
	Opinions  []CorrectableOpinion `json:"opinions" doc:"the opinions that the session may correct, oldest first"`
	HasSheets bool                 `json:"has_sheets,omitempty" doc:"whether the case has paper ballots, whose count sheets are corrected by their ballot"`
	WhyNot    string               `json:"why_not,omitempty" doc:"the reason why nothing can be corrected now"`
	Pending   *CorrectionRecord    `json:"pending,omitempty"`
	Made      []CorrectionRecord   `json:"made" doc:"the corrections that have been made, oldest first"`
	Filing    *cases.FilingView    `json:"filing,omitempty" doc:"the application with the private fields that the session reads only to correct them; absent if there are none"`
}

// CorrectableField says who has entered a field, and whether the session may correct it.
type CorrectableField struct {
	Field   string            `json:"field"`
	Title   string            `json:"title"`
	Step    string            `json:"step" doc:"the step at which the field was entered: 发起, or the title of a stage"`
	Allowed bool              `json:"allowed"`
	WhyNot  string            `json:"why_not,omitempty"`
	Owner   *procedure.Holder `json:"owner,omitempty" doc:"the other post that may correct it; a copy with an opinion asks it to"`
}

// CorrectionRecord is a correction that was proposed or made.
type CorrectionRecord struct {
	Seq          int64                    `json:"seq"`
	At           time.Time                `json:"at"`
	By           string                   `json:"by"`
	Reason       string                   `json:"reason"`
	Changes      []procedure.ChangedValue `json:"changes" doc:"the changed values, without the fields that are hidden from the session"`
	Attachments  []record.Attachment      `json:"attachments,omitempty"`
	MayWithdraw  bool                     `json:"may_withdraw,omitempty"`
	Follows      *CorrectionPreview       `json:"follows,omitempty" doc:"the consequences of the correction; only for those who are asked to confirm it"`
	KeepsWaiting []string                 `json:"keeps_waiting,omitempty" doc:"the people who cannot go on until the pending correction is settled, each with what they wait to do, in Chinese"`
}

// CorrectionPreview is what would follow from a correction.
type CorrectionPreview struct {
	OK         bool                      `json:"ok"`
	Findings   []procedure.Finding       `json:"findings" doc:"the reasons why the correction would be refused, or else warnings"`
	Changes    []procedure.ChangedValue  `json:"changes" doc:"the values that would change, including those that are derived from the corrected ones"`
	Confirmers []procedure.Confirmer     `json:"confirmers" doc:"the parties who must confirm the correction; with none, it takes effect at once"`
	GoesBack   bool                      `json:"goes_back" doc:"whether the path of the case changes; the other tasks wait until the correction is confirmed"`
	Again      []cases.StageRef          `json:"again" doc:"the stages that are asked again, if the new path has them"`
	Steps      []string                  `json:"steps,omitempty" doc:"the steps that are added or dropped, in words"`
	Evidence   string                    `json:"evidence,omitempty" doc:"the paper that must be attached"`
	Notices    []CorrectionNoticePreview `json:"notices"`
	Reissued   []string                  `json:"reissued" doc:"the titles of the registers, letters and displays that are written anew"`
	// AffectsResult: see procedure.Correction.
	AffectsResult bool `json:"affects_result,omitempty" doc:"whether the closed case might have ended otherwise; its result stands"`

	Marks *required.FieldMarks `json:"marks,omitempty" doc:"the marks of the fields that the request names in mark"`
}

// CorrectionNoticePreview is a correction notice before it is published.
type CorrectionNoticePreview struct {
	Title string      `json:"title"`
	Body  blocks.Body `json:"body"`
}

// Corrections returns the fields of a case that can be corrected, and its corrections.
func (s *Service) Corrections(ctx context.Context, number string) (*CorrectionsView, error) {
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return nil, err
	}

	view := CorrectionsView{
		Fields:    past.correctableFields(),
		HasSheets: s.core.ExtensionOf(loaded.Proc).Recounts != nil,
		Made:      []CorrectionRecord{},
	}
	if view.Opinions, err = s.listCorrectableOpinions(ctx, past); err != nil {
		return nil, err
	}

	if no := loaded.WithSnapshot().Snapshot.May(procedure.Command{Action: procedure.ActCorrect}); no != nil {
		view.WhyNot = no.Message
	} else if view.Filing, err = s.loadFilingToCorrect(ctx, past); err != nil {
		return nil, err
	}

	for _, e := range past.Stored {
		if made, is := e.AsCorrected(); is {
			view.Made = append(view.Made,
				past.correctionRecord(e, past.Stored[cmp.Or(made.Proposal, e.Seq)-1], past.opinionsCorrectedWith(e)))
		}
	}

	if p := loaded.Case.Correction; p != nil {
		proposal := past.Stored[p.Seq-1]
		if loaded.IsConfirming() && !loaded.IsUnrecorded {
			past.Hidden = withoutCorrected(past.Hidden, proposal)
			past.Withheld.Opinions = nil // only those that the proposal changes are shown
		}

		var proposed record.Command
		if proposed, err = s.reader.Command(ctx, proposal.Command); err != nil {
			return nil, err
		}
		view.Pending = new(withProposedDay(past.correctionRecord(proposal, proposal, proposed.Opinions), proposal))
		_, no := withdrawalOfCorrection(loaded)
		view.Pending.MayWithdraw = no == nil
		view.Pending.KeepsWaiting = past.listKeptWaiting()
		if view.Pending.Follows, err = s.previewForConfirmer(ctx, past, proposal); err != nil {
			return nil, err
		}

		proposal.Files = slices.Concat(proposal.Files, past.AddedFiles(proposal))
		view.Pending.Attachments, err = s.core.FilterEventAttachments(ctx, past.Loaded,
			[]procedure.Event{proposal}, past.Hidden)
	}

	noteCorrections(loaded.Reading(ctx), view)
	return &view, err
}

// correctionRecord describes the form of the event e as a correction. proposal is the event that has its author and
// reason, and opinions are its right opinions.
func (p casePast) correctionRecord(e, proposal procedure.Event, opinions map[int64]string) CorrectionRecord {
	changes := p.DescribeChanges(procedure.FormBefore(p.Stored, e.Seq), e.Fields, p.Hidden)
	changes = append(changes, describeRecount(cases.CorrectedFieldsOf(e))...)
	changes = append(changes, describeTransfer(cases.CorrectedFieldsOf(e))...)
	readable := slices.DeleteFunc(cases.CorrectedFieldsOf(e).Opinions, p.WithholdsCorrected)
	changes = append(changes, describeOpinions(p.Stored[:e.Seq], readable, opinions)...)
	return CorrectionRecord{Seq: e.Seq, At: e.At, By: proposal.Actor.Title(), Reason: proposal.Note, Changes: changes}
}

// correctableFields returns the fields that some entry could have brought, in the order of their entries, without the
// hidden ones. A field that is filled in for each unit or period is corrected in its table.
func (p casePast) correctableFields() []CorrectableField {
	titles, _ := p.Proc.Fields()
	fields := []CorrectableField{}
	seqs := map[string]int64{}
	for _, name := range slices.Sorted(maps.Keys(titles)) {
		entries := p.EntriesOf(name)
		isColumn := slices.ContainsFunc(p.Proc.Tables, func(t procedure.Table) bool {
			return slices.Contains(t.Fields, name)
		})
		if len(entries) == 0 || isColumn || (slices.Contains(p.Hidden, name) && len(p.OwnSets(name)) == 0) {
			continue
		}

		own := slices.IndexFunc(entries, func(e cases.Entry) bool {
			_, no := p.CorrectorOf(e, titles[name])
			return no == nil
		})
		e := entries[max(own, 0)]
		f := CorrectableField{Field: name, Title: titles[name], Step: e.Title()}

		_, no := p.CorrectorOf(e, p.fieldTitle(name))
		if final := p.Intake.Corrections.FindFinal([]string{name}, nil, p.Progress); final != nil {
			no = final
		} else if slices.Contains(p.Erased, name) {
			no = errErased
		} else if owners := p.OwnersOf(e); no != nil && len(owners) > 0 {
			f.Owner = &owners[0]
			f.Owner.RoleName = f.Owner.PostTitle()
		}

		if f.Allowed = no == nil; !f.Allowed {
			f.WhyNot = no.Message
		}
		fields, seqs[name] = append(fields, f), e.Seq
	}

	slices.SortStableFunc(fields, func(a, b CorrectableField) int { return cmp.Compare(seqs[a.Field], seqs[b.Field]) })
	return fields
}

// PreviewCorrection returns what would follow from a correction, or why it would be refused. It stores nothing.
func (s *Service) PreviewCorrection(
	ctx context.Context, number string, in CorrectionRequest,
) (*CorrectionPreview, error) {
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}
	impact, hidden, err := s.assessRequest(ctx, loaded, in)
	if err != nil {
		return previewRefusal(err)
	}
	return s.previewImpact(ctx, loaded, impact, hidden)
}

// newPreview returns a preview whose lists are empty, and not nil.
func newPreview() CorrectionPreview {
	return CorrectionPreview{
		Findings:   []procedure.Finding{},
		Changes:    []procedure.ChangedValue{},
		Confirmers: []procedure.Confirmer{},
		Again:      []cases.StageRef{},
		Notices:    []CorrectionNoticePreview{},
		Reissued:   []string{},
	}
}

// previewRefusal returns the preview of a correction that is refused with err, or err if that is no refusal.
func previewRefusal(err error) (*CorrectionPreview, error) {
	no := procedure.AsError(err)
	if no == nil {
		return nil, err
	}
	preview := newPreview()
	preview.Findings = cases.RefusalAsFindings(no)
	return &preview, nil
}

// previewImpact describes an assessment, without the hidden fields.
func (s *Service) previewImpact(
	ctx context.Context, loaded cases.Loaded, impact impact, hidden []string,
) (*CorrectionPreview, error) {
	preview := newPreview()
	preview.Steps, preview.Evidence = impact.steps, impact.evidence
	current, err := s.reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	preview.OK, preview.AffectsResult = true, impact.AffectsResult
	preview.Changes = append(loaded.DescribeChanges(current, impact.form, hidden),
		describeRecount(impact.CorrectedFields)...)
	preview.Changes = append(preview.Changes, describeTransfer(impact.CorrectedFields)...)
	preview.Changes = append(preview.Changes, impact.opinionChanges...)
	loaded.Reading(ctx).NoteChanges(preview.Changes)
	preview.Findings = append(preview.Findings, impact.warnings...)
	assessed := assessment{Service: s, casePast: casePast{Loaded: loaded}, impact: impact}
	if preview.Confirmers, err = assessed.nameConfirmers(ctx); err != nil {
		return nil, err
	}

	for _, notice := range impact.Notices {
		body := blocks.Join(notice.Blocks(), impact.noticeTexts[notice.Corrects].Body)
		shown := record.Notice{Title: notice.Title, Body: body}.Masked()
		preview.Notices = append(preview.Notices, CorrectionNoticePreview{
			Title: shown.Title,
			Body:  shown.Body.Layout(),
		})
	}

	for _, row := range impact.Entries {
		title := "台账「" + row.Register + "」"
		if row.Withdrawn {
			title += "（撤回一条记录）"
		}
		preview.Reissued = record.AppendOnce(preview.Reissued, title)
	}

	for _, letter := range impact.Letters {
		preview.Reissued = record.AppendOnce(preview.Reissued, "《"+letter.Title+"》")
	}
	for _, sent := range impact.Copies {
		preview.Reissued = record.AppendOnce(preview.Reissued, "给"+sent.To.Title()+"的抄送")
	}

	if impact.Receipt != nil {
		preview.Reissued = append(preview.Reissued, "回执")
	}

	if impact.Rework != nil {
		for _, n := range impact.displays {
			preview.Reissued = record.AppendOnce(preview.Reissued, "重新公示《"+n+"》")
		}
		preview.GoesBack = true
		preview.Again = enteredStages(loaded, impact.Rework.Stages)
	}

	return &preview, nil
}

// enteredStages returns those of the named stages that the case has entered, in that order; never nil.
func enteredStages(loaded cases.Loaded, names []string) []cases.StageRef {
	refs := []cases.StageRef{}
	for _, stage := range loaded.Stages {
		if slices.Contains(names, stage.Stage) {
			refs = record.AppendOnce(refs, cases.StageRef{Stage: stage.Stage, Title: stage.Title})
		}
	}
	return refs
}

// loadFilingToCorrect returns the application with the fields that are revealed to the user, or nil if there are none.
func (s *Service) loadFilingToCorrect(ctx context.Context, p casePast) (*cases.FilingView, error) {
	if len(p.Revealed) == 0 {
		return nil, nil
	}
	filing, err := s.core.LoadFilingView(ctx, p.Loaded)
	if err != nil {
		return nil, err
	}

	filing, err = s.core.FilterFiling(ctx, p.Loaded, filing, p.Hidden)
	return &filing, err
}

// withoutCorrected returns the hidden fields that a proposal does not change.
func withoutCorrected(hidden []string, proposal procedure.Event) []string {
	changed := cases.CorrectedFieldsOf(proposal).Fields
	return slices.DeleteFunc(slices.Clone(hidden), func(field string) bool { return slices.Contains(changed, field) })
}

// previewForConfirmer returns what follows now from the pending proposal, or nil if the user is not
// asked to confirm it.
func (s *Service) previewForConfirmer(
	ctx context.Context, past casePast, proposal procedure.Event,
) (*CorrectionPreview, error) {
	if !past.IsConfirming() {
		return nil, nil
	}
	impact, err := s.reassess(ctx, past, proposal, past.Case.Correction.By)
	if err != nil {
		return previewRefusal(err)
	}
	return s.previewImpact(ctx, past.Loaded, impact, past.Hidden)
}

// withProposedDay returns the record r of a proposal, completed if the proposal is an answer with an earlier day.
func withProposedDay(r CorrectionRecord, proposal procedure.Event) CorrectionRecord {
	var p procedure.Proposal
	if json.Unmarshal(proposal.Data, &p) != nil || p.Happened == nil {
		return r
	}
	day := describeDay("", "办理日期", calendar.DateOf(proposal.At), p.Happened.Day)
	r.Reason, r.Changes = p.Happened.Reason, slices.Insert(r.Changes, 0, day)
	return r
}

// describeDay returns the change of the day of a step.
func describeDay(field, title string, was, is calendar.Date) procedure.ChangedValue {
	return procedure.ChangedValue{
		Field: field,
		Title: title,
		Was:   procedure.WithoutWeekdays(was.Long()),
		Now:   procedure.WithoutWeekdays(is.Long()),
	}
}

func noteCorrections(r cases.Reading, view CorrectionsView) {
	for _, made := range view.Made {
		r.NoteChanges(made.Changes)
	}
	if view.Pending != nil {
		r.NoteChanges(view.Pending.Changes)
	}
}
