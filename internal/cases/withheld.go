package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Some opinions (comments on tasks) and lists of names are stored in plain text, but shown only to certain readers of a
// case. For example, a reviewer's opinion may mention a candidate's health. This file removes them from tasks and
// events for everybody else. Its names use four words:
//
//   - Private is an opinion that the procedure reserves for certain readers, whoever is looking. The procedure lists
//     such opinions in proc.Withheld, together with the columns of its form that name voters.
//   - Withheld is the part of that list which the present user may not read. It is kept in loaded.withheld.
//   - To redact is to take what is withheld out of a task or a draft.
//   - To conceal is a separate job: it rewords text that an earlier release has recorded, and that must not be shown.
//
// A user who may not read something does not get the events' hashes either, since they would confirm a guess at it.
//
// An opinion is private either with one answer of its stage, such as a refusal, or with every answer. To ask HasOpinion
// about procedure.NoAnswer is to ask for the second. That is done for a helper's reply: a task's holder may pass it to
// a helper (委派), who hands it back with an opinion, but chooses none of the answers.

// withheldOpinion stands in for an opinion that the user may not read.
const withheldOpinion = "（涉及个人情况，不显示）"

// applyWithheld works out what is withheld from the user. It returns the case with that list in loaded.withheld, and
// with its tasks concealed and redacted.
func (s *Service) applyWithheld(ctx context.Context, loaded Loaded) (Loaded, error) {
	loaded.conceal = s.newConcealer(ctx, loaded.Proc, loaded.Case.Number)
	if loaded.conceal != nil {
		loaded.Tasks = slicex.Map(loaded.Tasks, loaded.conceal.applyToTask)
	}

	declared := loaded.Proc.Withheld
	if declared.IsEmpty() {
		return loaded, nil
	}

	loaded.Withheld = procedure.Withheld{
		Names:    declared.Names,
		Opinions: slices.DeleteFunc(slices.Clone(declared.Opinions), loaded.readsOpinion),
	}
	// The roll is the list of voters. Whoever may read it may also read their names in the form.
	if mayReadRoll := s.ExtensionOf(loaded.Proc).MayReadRoll; mayReadRoll != nil && len(declared.Names) > 0 {
		may, err := mayReadRoll(loaded.ScopedContext(ctx), loaded.Case)
		if err != nil {
			return loaded, err
		}
		if may {
			loaded.Withheld.Names = nil
		}
	}

	loaded.Tasks = slicex.Map(loaded.Tasks, loaded.redactTask)
	return loaded, nil
}

// readsOpinion reports whether the user is among the readers of a private opinion. These are the applicant, unless the
// form names him as a party and somebody else has filed it; auditors and supervisors (ExaminerRoles); and the posts of
// the opinion's own stage and of the stages in o.Readers, unless the user is recused for a conflict of interest. A
// clerk who works for such a post is no reader.
func (loaded Loaded) readsOpinion(o procedure.PrivateOpinion) bool {
	_, isApplicant := loaded.applicantActor()
	if (isApplicant && !loaded.isPartyToCase()) || loaded.Who.Has(ExaminerRoles...) {
		return true
	}
	return slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		isNamed := t.Stage == o.Stage || slices.Contains(o.Readers, t.Stage)
		isOnlyClerk := loaded.wasForCommunity(t) && !loaded.holdsCommunityPost(t.Stage)
		return isNamed && !isOnlyClerk && loaded.holdsAssignedPost(t) && loaded.checkTaskRecusal(t) == nil
	})
}

// withholdsAnswer reports whether the user may not read the opinion and files of an answer to t. Whoever holds t reads
// his own, even if the task was only passed on to him, unless he is recused.
func (loaded Loaded) withholdsAnswer(t record.Task, answer procedure.Answer) bool {
	if !loaded.Withheld.HasOpinion(t.Stage, answer) {
		return false
	}
	return !loaded.HoldsTask(t) || loaded.checkTaskRecusal(t) != nil
}

// redactTask replaces the opinion of t, and that of its helper, with a placeholder if the user may not read it.
func (loaded Loaded) redactTask(t record.Task) record.Task {
	if t.Opinion != "" && loaded.withholdsAnswer(t, t.Answer) {
		t.Opinion = withheldOpinion
	}

	if hasHelpersReply(t) && loaded.withholdsAnswer(t, helpersReply) {
		t.Handed = &record.Handed{By: t.Handed.By, How: t.Handed.How, Text: withheldOpinion}
	}
	return t
}

// helpersReply is the answer under which a helper's opinion is kept: a helper advises, and chooses no answer.
const helpersReply = procedure.NoAnswer

// hasHelpersReply reports whether a helper (委派) has handed t back with an opinion.
func hasHelpersReply(t record.Task) bool {
	return t.Handed != nil && t.Handed.How == procedure.ActAnswer
}

// redactListedTask is redactTask for a row of a list. Lists have other people's tasks only while these are open.
func (s *Service) redactListedTask(ctx context.Context, t record.Task) (record.Task, error) {
	p := s.ProcedureOfTask(t)
	t = s.newConcealer(ctx, p, t.Case).applyToTask(t)

	// An open task has no opinion yet but a helper's, so only such a reply makes it necessary to load the case.
	if !t.Unfinished() || !hasHelpersReply(t) || !p.Withheld.HasOpinion(t.Stage, helpersReply) {
		return t, nil
	}
	loaded, err := s.LoadCurrent(ctx, t.Case)
	return loaded.redactTask(t), err
}

// isPrivateAnswer reports whether e is an answer, a helper's reply or a corrected opinion, and isPrivate holds for it.
func (loaded Loaded) isPrivateAnswer(e procedure.Event, isPrivate func(record.Task, procedure.Answer) bool) bool {
	if len(loaded.Proc.Withheld.Opinions) == 0 {
		return false
	}
	if corrected, is := e.AsCorrectedOpinion(); is {
		return loaded.isPrivateCorrection(corrected, isPrivate)
	}

	var moved procedure.Moved
	if e.Type == procedure.TaskMoved && json.Unmarshal(e.Data, &moved) == nil {
		isHandedBackByHelper := moved.How == procedure.ActAnswer
		return isHandedBackByHelper && isPrivate(loaded.FindTask(moved.Task), helpersReply)
	}
	var answered procedure.Answered
	if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &answered) != nil {
		return false
	}

	t := loaded.FindTask(answered.Task)
	t.Stage = answered.Stage // a superseded task may not be loaded
	return isPrivate(t, answered.Answer)
}

// isPrivateCorrection reports whether isPrivate holds for the answer whose opinion a correction has changed.
func (loaded Loaded) isPrivateCorrection(
	o procedure.CorrectedOpinion, isPrivate func(record.Task, procedure.Answer) bool,
) bool {
	t := loaded.FindTask(o.Task)
	t.Stage = o.Stage
	if t.Answer != procedure.NoAnswer {
		return isPrivate(t, t.Answer)
	}
	stage, _ := loaded.Proc.Stage(o.Stage) // the answer has been taken back, and may have been any
	return slices.ContainsFunc(stage.Options, func(option procedure.Option) bool { return isPrivate(t, option.Answer) })
}

// WithholdsCorrected reports whether the user may not read an opinion that a correction changes.
func (loaded Loaded) WithholdsCorrected(o procedure.CorrectedOpinion) bool {
	return loaded.isPrivateCorrection(o, loaded.withholdsAnswer)
}

// withholdsFiles reports whether the files of e belong to an opinion, a filing or a complaint that is withheld from
// the user, or are minutes that are.
func (loaded Loaded) withholdsFiles(e procedure.Event) bool {
	const filing = "" // the files that came with the application belong to no stage, and have no answer

	switch {
	case loaded.hidesComplaint(e): // e is a complaint, and the user is on the accused side
		return true
	case loaded.mayNotReadMinutes() && hasMinutes(e):
		return true
	case len(loaded.Withheld.Opinions) == 0:
		return false
	case e.Type == procedure.CaseStarted:
		return loaded.Withheld.HasOpinion(filing, procedure.NoAnswer)
	case e.Type == procedure.CorrectionProposed || e.Type == procedure.CaseCorrected:
		return loaded.Withheld.HasOpinion(filing, procedure.NoAnswer) ||
			slices.ContainsFunc(CorrectedFieldsOf(e).Opinions, loaded.WithholdsCorrected)
	}
	return loaded.isPrivateAnswer(e, loaded.withholdsAnswer)
}

// withholdsNote reports whether e has an opinion that the user may not read.
func (loaded Loaded) withholdsNote(e procedure.Event) bool {
	return e.Note != "" && loaded.isPrivateAnswer(e, loaded.withholdsAnswer)
}

// EventWithoutWithheld returns e without the names and the opinion that are withheld from the user, and
// without its hashes.
func (loaded Loaded) EventWithoutWithheld(e procedure.Event) procedure.Event {
	if loaded.hidesComplaint(e) {
		return anonymousComplaint(e)
	}

	e = loaded.conceal.applyToEvent(e)
	e.Hash, e.Prev = "", ""
	e.Fields = withoutNames(e.Fields, loaded.Withheld.Names)
	if loaded.withholdsNote(e) {
		e.Note = withheldOpinion
	}
	return e
}

// hasWithheld reports whether the record of the case holds a name, an opinion or words that the user may not read.
func (s *Service) hasWithheld(ctx context.Context, loaded Loaded) (bool, error) {
	if hides, err := s.hasHiddenComplaint(ctx, loaded); hides || err != nil {
		return hides, err
	}
	if loaded.Withheld.IsEmpty() && loaded.conceal == nil {
		return false, nil
	}

	// A record.Case limits the reading to its last event, Seq. This one has none, so that events recorded since the
	// case was loaded are read too.
	events, _, err := s.loadEventsWithFiledForm(ctx, record.Case{Number: loaded.Case.Number})
	return slices.ContainsFunc(events, func(e procedure.Event) bool {
		hasNames := len(listNames(e.Fields, loaded.Withheld.Names)) > 0
		return loaded.withholdsNote(e) || hasNames || loaded.concealsEvent(e)
	}), err
}

// HidesHashes reports whether the hashes of the case cover anything that the user may not read. hidden are
// his hidden fields.
func (s *Service) HidesHashes(ctx context.Context, loaded Loaded, hidden []string) (bool, error) {
	if len(hidden) > 0 {
		return true, nil
	}
	if hides, err := s.HasHiddenSupplier(ctx, loaded); hides || err != nil {
		return hides, err
	}
	return s.hasWithheld(ctx, loaded)
}

// listSensitiveTexts returns those names and private opinions in events that the user reads, and that
// other readers may not.
func (loaded Loaded) listSensitiveTexts(events []procedure.Event) (texts []string) {
	isPrivate := func(t record.Task, answer procedure.Answer) bool {
		return loaded.Proc.Withheld.HasOpinion(t.Stage, answer)
	}
	columns := slicex.Filter(loaded.Proc.Withheld.Names, func(c procedure.RollNames) bool { return !c.IsChoice })

	for _, e := range events {
		if len(loaded.Withheld.Names) == 0 {
			texts = append(texts, listNames(e.Fields, columns)...)
		}
		if e.Note != "" && loaded.isPrivateAnswer(e, isPrivate) && !loaded.withholdsNote(e) {
			texts = append(texts, e.Note)
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// OpenDraft returns d as its owner goes on with it. The draft of an application moves to today's form. That of an
// answer which the case has refused holds the whole form, and loses what its owner may not read.
func (s *Service) OpenDraft(ctx context.Context, d record.Draft) (record.Draft, error) {
	var kept struct {
		Case   string
		Fields json.RawMessage
	}
	if json.Unmarshal(d.Form, &kept) != nil || kept.Case == "" {
		p, _ := s.Procedure(d.Kind)
		d.Form = p.Renewed(d.Form)
		return d, nil
	}
	if len(kept.Fields) == 0 {
		return d, nil
	}

	loaded, err := s.LoadCurrent(ctx, kept.Case)
	if procedure.IsNotFound(err) {
		p, _ := s.Procedure(d.Kind)
		loaded.Withheld = p.Withheld
	} else if err != nil {
		return d, err
	}

	d.Form, err = editMembers(d.Form, func(name string, value json.RawMessage) (json.RawMessage, error) {
		if name == "fields" {
			return withoutNames(value, loaded.Withheld.Names), nil
		}
		return value, nil
	})
	return d, err
}
