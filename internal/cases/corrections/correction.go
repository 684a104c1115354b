package corrections

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A correction (更正) fixes a value that was entered by mistake, such as 312 for 321, and may need other people's
// confirmation. This file proposes, confirms and withdraws corrections. assess.go finds what follows from
// one.

// CorrectionRequest is a request to correct values of a case's form, and opinions.
type CorrectionRequest struct {
	Values   json.RawMessage `json:"values,omitempty" doc:"the right value of each field to correct; null clears a field"`
	Opinions []RightOpinion  `json:"opinions,omitempty" maxItems:"50" doc:"the opinions to correct; their answers stand"`
	Ballot   int             `json:"ballot,omitempty" minimum:"1" maximum:"99" doc:"the number of the ballot whose count sheets two people enter again; sent instead of values"`
	Reason   string          `json:"reason,omitempty" maxLength:"2000" text:"lines" doc:"the reason for the correction; required, except for a preview"`
	Files    []string        `json:"files,omitempty" maxItems:"50"`
}

// Correct validates a correction, stores it and sends it to the workflow. It takes effect at once, or when it
// has been confirmed.
func (s *Service) Correct(
	ctx context.Context, call idempotency.Call, number string, in CorrectionRequest,
) (*cases.ActionResult, error) {
	return claims.WithClaims(ctx, s.reader, func(ctx context.Context) (*cases.ActionResult, error) {
		a, err := s.prepareCorrection(ctx, number, in)
		if err != nil {
			return s.core.RefuseOrReplay(ctx, call, cases.Prepared{Case: a.Case}, err)
		}
		return s.core.StoreAndDeliver(ctx, call, a.Case, nil, a.Command, a.Input)
	})
}

// prepareCorrection validates a correction and returns its command. Nothing is stored.
func (s *Service) prepareCorrection(ctx context.Context, number string, in CorrectionRequest) (cases.Prepared, error) {
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return cases.Prepared{}, err
	}

	a := cases.Prepared{Case: loaded.Case, Input: cases.Input{Opinion: in.Reason, Files: in.Files}}
	impact, _, err := s.assessRequest(ctx, loaded, in)
	if err != nil {
		return a, err
	}

	if impact.evidence != "" && len(in.Files) == 0 {
		missing := procedure.FieldError{
			Path:    "files",
			Code:    "attachment.required",
			Message: "本次更正须附" + impact.evidence + "。",
		}
		return a, &procedure.Error{
			Kind:    procedure.Invalid,
			Code:    missing.Code,
			Message: missing.Message,
			Fields:  []procedure.FieldError{missing},
		}
	}

	a.Command = procedure.Command{Case: number, Action: procedure.ActCorrect, Actor: impact.by}
	impact.addTo(&a)
	if len(impact.Confirmers) > 0 { // the form does not change yet
		a.Command.Amended = nil
		a.Input.Fields = impact.wanted
		a.Input.Persons = nil
	}

	if a.Input.FormAttachments, err = s.core.NewFormAttachments(ctx, loaded.Proc, number, impact.form); err != nil {
		return a, err
	}
	needs := cases.Action{
		ActionView: cases.ActionView{Label: procedure.ActCorrect.Title(), Needs: cases.Needs{Opinion: true}},
	}
	return a, s.core.ValidateInput(ctx, needs, a.Input, number)
}

// addTo puts the assessment and the corrected form into a prepared command.
func (i impact) addTo(a *cases.Prepared) {
	a.Command.Correction, a.Command.Amended = &i.Correction, &i.amended
	a.Input.Assessed, a.Input.Opinions = true, i.opinions
	a.Input.Fields = i.form
	a.Input.NoticeTexts = i.noticeTexts
	a.Input.Persons = i.persons
	a.Input.Warnings, a.Input.EndedDoubts = cases.FilterDoubts(i.warnings), i.endedDoubts
}

// assessRequest checks that the user may correct these values now, and returns what follows from that. hidden are
// the fields that he may not read.
func (s *Service) assessRequest(
	ctx context.Context, loaded cases.Loaded, in CorrectionRequest,
) (_ impact, hidden []string, _ error) {
	snapshot := loaded.WithSnapshot().Snapshot
	if no := snapshot.May(procedure.Command{Action: procedure.ActCorrect}); no != nil {
		return impact{}, nil, no
	}

	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return impact{}, nil, err
	}
	assess := s.assessValuesRequest
	if in.Ballot != 0 {
		assess = s.assessRecountRequest
	}

	found, err := assess(ctx, past, in)
	if err != nil {
		return impact{}, nil, err
	}
	if no := snapshot.May(procedure.Command{Action: procedure.ActCorrect, Correction: &found.Correction}); no != nil {
		return impact{}, nil, no
	}

	if len(found.Confirmers) > 0 && loaded.Case.State.Open() {
		found.ConfirmWithin, err = s.daysToConfirm(ctx, loaded.Case.District)
	}
	return found, past.Hidden, err
}

// assessValuesRequest checks that the user may correct the values and opinions of a request, and returns what
// follows from that.
func (s *Service) assessValuesRequest(ctx context.Context, past casePast, in CorrectionRequest) (impact, error) {
	if len(in.Values) == 0 {
		in.Values = json.RawMessage("{}")
	}
	if err := past.requireReadable(in.Values); err != nil {
		return impact{}, err
	}

	wanted, outOfBounds, err := past.Proc.WithValues(
		past.Form,
		cases.RestoreNames(past.Form, in.Values, past.Withheld.Names),
	)
	if err != nil {
		return impact{}, err
	}
	if len(outOfBounds) > 0 {
		return impact{}, cases.BlockedFilingError(hook.Check{Findings: outOfBounds})
	}

	wanted = past.Proc.WithTicksStated(wanted)
	slips, err := past.findSlips(wanted, in.Opinions, func(e cases.Entry) bool {
		_, no := past.CorrectorOf(e, "")
		return no == nil
	})
	if err != nil {
		return impact{}, err
	}
	if len(slips) == 0 {
		return impact{}, procedure.Invalidf("correction.unchanged", "尚未更改任何内容。")
	}

	var by procedure.Actor
	for _, slip := range slips {
		actor, no := past.CorrectorOf(slip.entry, past.slipTitle(slip))
		if no != nil {
			return impact{}, no
		}
		if by.User == "" || past.isMoney(slip.field) { // of his posts, the one that has entered the money counts
			by = actor
		}
	}

	made, err := s.assess(ctx, past, slips, wanted, by)
	// The value may be valid only together with later entries, so try the last entry that could have supplied it.
	if procedure.AsError(err) != nil && slices.ContainsFunc(slips, slip.hasLaterChance) {
		if later, err := s.assess(ctx, past, slicex.Map(slips, slip.atLastChance), wanted, by); err == nil {
			return later, nil
		}
	}

	return made, err
}

var errErased = procedure.Conflictf("correction.final", "保密字段保存期满已删除，无法更正。")

// requireReadable refuses values for fields and rows that are hidden from the user, whatever they are, so that no guess
// is confirmed. It also refuses values for private fields that have been erased: the store would drop them.
func (p casePast) requireReadable(values json.RawMessage) error {
	var given map[string]json.RawMessage
	_ = json.Unmarshal(values, &given) // WithValues refuses what is no object
	isGiven := func(field string) bool { return given[field] != nil }

	isUnreadable := func(field string) bool {
		own := p.OwnSets(field)
		isOther := func(s procedure.Set) bool { return !slices.Contains(own, s) }
		return isGiven(field) && (len(own) == 0 || slices.ContainsFunc(procedure.SetsOf(given[field]), isOther))
	}

	switch {
	case slices.ContainsFunc(p.Hidden, isUnreadable):
		return procedure.Errorf(procedure.Forbidden, "correction.not_yours",
			"更正内容含有您无权查看的保密字段，请由相应环节的岗位更正。")
	case slices.ContainsFunc(p.Erased, isGiven):
		return errErased
	}

	return nil
}

// Reassess implements cases.Assessor.
func (s *Service) Reassess(ctx context.Context, loaded cases.Loaded, t record.Task, a *cases.Prepared) error {
	pending := loaded.Case.Correction
	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return err
	}
	proposal := past.Events[pending.Seq-1]
	impact, err := s.reassess(ctx, past, proposal, pending.By)
	if err != nil {
		return err
	}

	canDecideAgain := func(c procedure.Confirmer) bool { return c.Review != "" && t.WasOpenedFor(c.Holder) }
	if a.Command.Answer == procedure.Reconsider && !slices.ContainsFunc(impact.Confirmers, canDecideAgain) {
		return procedure.Conflictf("correction.passed",
			"办件已有新进展，无法退回至审核过相关内容的环节。请选择「同意更正」或「不予更正」。")
	}

	impact.addTo(a)
	proposed, err := s.reader.Command(ctx, proposal.Command)
	a.Input.FormAttachments = proposed.Papers
	return err
}

// reassess returns what follows now from the correction that by has proposed with an event.
func (s *Service) reassess(
	ctx context.Context, past casePast, proposal procedure.Event, by procedure.Actor,
) (impact, error) {
	if ballot := cases.CorrectedFieldsOf(proposal).Ballot; ballot != 0 {
		return s.assessRecount(ctx, past, ballot, by)
	}
	if moved := cases.CorrectedFieldsOf(proposal).Transfer; moved != nil {
		return s.assessTransfer(ctx, past, past.LastTransfer(moved.Task), *moved, by)
	}
	past.proposal = proposal.Seq

	proposed, err := s.reader.Command(ctx, proposal.Command)
	if err != nil {
		return impact{}, err
	}

	var opinions []RightOpinion
	answers := past.AnswersWithOpinions()
	for _, o := range cases.CorrectedFieldsOf(proposal).Opinions {
		// Skip an opinion whose answer has been taken back since the proposal.
		if slices.ContainsFunc(answers, func(e cases.Entry) bool { return e.Seq == o.Answer }) {
			opinions = append(opinions, RightOpinion{
				Task:       o.Task,
				Text:       proposed.Opinions[o.Answer],
				WrongFiles: o.WrongFiles,
			})
			if o.Day != nil {
				opinions[len(opinions)-1].Day = o.Day.Is.String()
			}
		}
	}

	// The stored form is the one that the proposer saw. Apply the proposer's changes to past.form, which includes the
	// corrections that were made meanwhile. A field that the procedure has lost since stays as it is.
	seen := past.Proc.Renewed(procedure.FormBefore(past.Stored, proposal.Seq))
	right := past.Proc.Renewed(past.Proc.WithTicksStated(proposal.Fields))
	wanted := jsontree.NewPatch(seen, right).Merge(past.Form)
	slips, err := past.findSlips(wanted, opinions, func(e cases.Entry) bool {
		return e.Seq >= cases.CorrectedFieldsOf(proposal).Since
	})
	if err != nil {
		return impact{}, err
	}
	if len(slips) == 0 {
		return impact{}, procedure.Conflictf("correction.outdated",
			"相关内容此后已修改，无需更正。请选择「不予更正」。")
	}

	past.sparesNobody = proposed.Correction == nil || !proposed.Correction.AtOnce
	if first := proposed.Correction; first != nil && !first.ByEffects {
		past.formerConfirmers = first.Confirmers
	}
	return s.assess(ctx, past, slips, wanted, by)
}

// WithdrawCorrection withdraws the correction that waits for its confirmation.
func (s *Service) WithdrawCorrection(
	ctx context.Context,
	call idempotency.Call,
	number string,
) (*cases.ActionResult, error) {
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}
	c, no := withdrawalOfCorrection(loaded)
	if no != nil {
		return s.core.RefuseOrReplay(ctx, call, cases.Prepared{Case: loaded.Case}, no)
	}
	return s.core.StoreAndDeliver(ctx, call, loaded.Case, nil, c, cases.Input{})
}

// withdrawalOfCorrection returns the command with which the user withdraws the pending correction, and
// its refusal or nil.
func withdrawalOfCorrection(loaded cases.Loaded) (procedure.Command, *procedure.Error) {
	loaded = loaded.WithSnapshot()
	c := procedure.Command{Case: loaded.Case.Number, Action: procedure.ActDropCorrection, Actor: loaded.Who.Actor()}
	if p := loaded.Case.Correction; p != nil {
		post := procedure.Holder{Unit: p.By.Unit, Role: p.By.Role}
		if p.By.Role == procedure.Member || p.By.Role == "" { // it is no post of its own
			post.User = cmp.Or(p.By.For, p.By.User)
		}
		var holds bool
		if c.Actor, holds = loaded.Who.ActorFor(post, loaded.Case.Kind); !holds {
			return c, p.ErrNotYours()
		}
	}
	return c, loaded.Snapshot.May(c)
}
