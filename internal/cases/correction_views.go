package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/jsontree"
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
	Filing    *FilingView          `json:"filing,omitempty" doc:"the application with the private fields that the session reads only to correct them; absent if there are none"`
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
	Again      []StageRef                `json:"again" doc:"the stages that are asked again, if the new path has them"`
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
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	past, err := s.loadPast(ctx, loaded)
	if err != nil {
		return nil, err
	}

	view := CorrectionsView{
		Fields:    past.correctableFields(),
		HasSheets: s.ExtensionOf(loaded.Proc).Recounts != nil,
		Made:      []CorrectionRecord{},
	}
	if view.Opinions, err = s.listCorrectableOpinions(ctx, past); err != nil {
		return nil, err
	}

	if no := loaded.withSnapshot().snapshot.May(procedure.Command{Action: procedure.ActCorrect}); no != nil {
		view.WhyNot = no.Message
	} else if view.Filing, err = s.loadFilingToCorrect(ctx, past); err != nil {
		return nil, err
	}

	for _, e := range past.stored {
		if made, is := e.AsCorrected(); is {
			view.Made = append(view.Made,
				past.correctionRecord(e, past.stored[cmp.Or(made.Proposal, e.Seq)-1], past.opinionsCorrectedWith(e)))
		}
	}

	if p := loaded.Case.Correction; p != nil {
		proposal := past.stored[p.Seq-1]
		if loaded.isConfirming() && !loaded.isUnrecorded {
			past.hidden = withoutCorrected(past.hidden, proposal)
			past.withheld.Opinions = nil // only those that the proposal changes are shown
		}

		var proposed record.Command
		if proposed, err = s.Reader.Command(ctx, proposal.Command); err != nil {
			return nil, err
		}
		view.Pending = new(withProposedDay(past.correctionRecord(proposal, proposal, proposed.Opinions), proposal))
		_, no := loaded.withdrawalOfCorrection()
		view.Pending.MayWithdraw = no == nil
		view.Pending.KeepsWaiting = past.listKeptWaiting()
		if view.Pending.Follows, err = s.previewForConfirmer(ctx, past, proposal); err != nil {
			return nil, err
		}

		proposal.Files = slices.Concat(proposal.Files, past.addedFiles(proposal))
		view.Pending.Attachments, err = s.FilterEventAttachments(ctx, past.Loaded,
			[]procedure.Event{proposal}, past.hidden)
	}

	loaded.Reading(ctx).noteCorrections(view)
	return &view, err
}

// correctionRecord describes the form of the event e as a correction. proposal is the event that has its author and
// reason, and opinions are its right opinions.
func (p casePast) correctionRecord(e, proposal procedure.Event, opinions map[int64]string) CorrectionRecord {
	changes := p.describeChanges(procedure.FormBefore(p.stored, e.Seq), e.Fields, p.hidden)
	changes = append(changes, describeRecount(correctedFieldsOf(e))...)
	changes = append(changes, describeTransfer(correctedFieldsOf(e))...)
	readable := slices.DeleteFunc(correctedFieldsOf(e).Opinions, p.withholdsCorrected)
	changes = append(changes, describeOpinions(p.stored[:e.Seq], readable, opinions)...)
	return CorrectionRecord{Seq: e.Seq, At: e.At, By: proposal.Actor.Title(), Reason: proposal.Note, Changes: changes}
}

// describeChanges returns the values in which two forms differ, without the hidden fields, rows and names; never nil.
func (loaded Loaded) describeChanges(before, after json.RawMessage, hidden []string) []procedure.ChangedValue {
	if len(after) == 0 { // an answer without a form
		return []procedure.ChangedValue{}
	}
	units := loaded.Who.Units()
	before, _ = loaded.withOwnRows(withoutNames(before, loaded.withheld.Names), hidden) // stored forms are valid JSON
	after, _ = loaded.withOwnRows(withoutNames(after, loaded.withheld.Names), hidden)
	changes := loaded.Proc.DescribeChanges(before, after, func(code string) string {
		return cmp.Or(units[code].Name, code)
	})
	return append([]procedure.ChangedValue{}, changes...)
}

// correctableFields returns the fields that some entry could have brought, in the order of their entries, without the
// hidden ones. A field that is filled in for each unit or period is corrected in its table.
func (p casePast) correctableFields() []CorrectableField {
	titles, _ := p.Proc.Fields()
	fields := []CorrectableField{}
	seqs := map[string]int64{}
	for _, name := range slices.Sorted(maps.Keys(titles)) {
		entries := p.entriesOf(name)
		isColumn := slices.ContainsFunc(p.Proc.Tables, func(t procedure.Table) bool {
			return slices.Contains(t.Fields, name)
		})
		if len(entries) == 0 || isColumn || (slices.Contains(p.hidden, name) && len(p.ownSets(name)) == 0) {
			continue
		}

		own := slices.IndexFunc(entries, func(e entry) bool {
			_, no := p.correctorOf(e, titles[name])
			return no == nil
		})
		e := entries[max(own, 0)]
		f := CorrectableField{Field: name, Title: titles[name], Step: e.title()}

		_, no := p.correctorOf(e, p.fieldTitle(name))
		if final := p.intake.Corrections.FindFinal([]string{name}, nil, p.progress); final != nil {
			no = final
		} else if slices.Contains(p.erased, name) {
			no = errErased
		} else if owners := p.ownersOf(e); no != nil && len(owners) > 0 {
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

// entriesOf returns the entries that have written a field, the latest first. If none has, it returns those that could
// have, the earliest first.
func (p casePast) entriesOf(field string) (written []entry) {
	var previous json.RawMessage
	var able []entry
	for _, e := range p.entries {
		var form map[string]json.RawMessage
		_ = json.Unmarshal(e.Fields, &form) // a stored form is an object
		if p.isEnteredAt(e, field) {
			able = append(able, e)
			if !jsontree.IsSameJSON(previous, form[field]) {
				written = slices.Insert(written, 0, e)
			}
		}
		previous = form[field]
	}

	if len(written) == 0 {
		return able
	}
	return written
}

// PreviewCorrection returns what would follow from a correction, or why it would be refused. It stores nothing.
func (s *Service) PreviewCorrection(
	ctx context.Context, number string, in CorrectionRequest,
) (*CorrectionPreview, error) {
	loaded, err := s.LoadForReading(ctx, number)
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
		Again:      []StageRef{},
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
	preview.Findings = refusalAsFindings(no)
	return &preview, nil
}

// previewImpact describes an assessment, without the hidden fields.
func (s *Service) previewImpact(
	ctx context.Context, loaded Loaded, impact impact, hidden []string,
) (*CorrectionPreview, error) {
	preview := newPreview()
	preview.Steps, preview.Evidence = impact.steps, impact.evidence
	current, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	preview.OK, preview.AffectsResult = true, impact.AffectsResult
	preview.Changes = append(loaded.describeChanges(current, impact.form, hidden),
		describeRecount(impact.CorrectedFields)...)
	preview.Changes = append(preview.Changes, describeTransfer(impact.CorrectedFields)...)
	preview.Changes = append(preview.Changes, impact.opinionChanges...)
	loaded.Reading(ctx).noteChanges(preview.Changes)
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
		preview.Again = loaded.enteredStages(impact.Rework.Stages)
	}

	return &preview, nil
}

// enteredStages returns those of the named stages that the case has entered, in that order; never nil.
func (loaded Loaded) enteredStages(names []string) []StageRef {
	refs := []StageRef{}
	for _, stage := range loaded.stages {
		if slices.Contains(names, stage.Stage) {
			refs = record.AppendOnce(refs, StageRef{Stage: stage.Stage, Title: stage.Title})
		}
	}
	return refs
}

// refusalAsFindings returns a refusal as blocking findings, one for each field that it names.
func refusalAsFindings(no *procedure.Error) (found procedure.Findings) {
	for _, f := range no.Fields {
		found.Block(f.Code, strings.TrimPrefix(strings.TrimPrefix(f.Path, "form"), "."), "%s", f.Message)
	}
	if len(found) == 0 {
		found.Block(no.Code, "", "%s", no.Message)
	}
	return found
}

// changesByEvent returns the changed values of each event that proposes or makes a correction, by event number. It
// omits the hidden fields.
func (s *Service) changesByEvent(
	ctx context.Context, loaded Loaded, events []procedure.Event, hidden []string,
) (map[int64][]procedure.ChangedValue, error) {
	corrections := slices.DeleteFunc(slices.Clone(events), func(e procedure.Event) bool {
		return e.Type != procedure.CaseCorrected && e.Type != procedure.CorrectionProposed
	})
	if len(corrections) == 0 {
		return nil, nil
	}
	filing, err := s.Reader.CaseFiling(ctx, loaded.Case.Number)
	changes := map[int64][]procedure.ChangedValue{}
	for _, e := range corrections {
		changes[e.Seq] = loaded.describeChanges(formBefore(filing, e.Seq), e.Fields, hidden)
	}
	return changes, err
}

// formBefore returns the version of a form that was in force just before the event seq.
func formBefore(filing record.Filing, seq int64) json.RawMessage {
	for _, v := range slices.Backward(filing.Versions) {
		if v.Seq < seq {
			return v.Form
		}
	}
	return filing.Form
}
