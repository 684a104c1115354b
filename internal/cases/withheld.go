package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file takes procedure.Withheld out of tasks and events. As with private fields, the hashes that cover it are left out too.

// withheldOpinion stands in for an opinion that the user may not read.
const withheldOpinion = "（涉及个人情况，不显示）"

// applyWithheld returns m with what is withheld from its user, and without those opinions in its tasks.
func (s *Service) applyWithheld(ctx context.Context, m Loaded) (Loaded, error) {
	declared := m.proc.Withheld
	if declared.IsEmpty() {
		return m, nil
	}
	m.withheld = procedure.Withheld{Names: declared.Names, Opinions: slices.DeleteFunc(slices.Clone(declared.Opinions), m.readsOpinion)}
	if mayReadRoll := s.extension(m.proc).MayReadRoll; mayReadRoll != nil && len(declared.Names) > 0 {
		may, err := mayReadRoll(m.scopedContext(ctx), m.Case)
		if err != nil {
			return m, err
		}
		if may {
			m.withheld.Names = nil
		}
	}
	m.Tasks = slicex.Map(m.Tasks, m.redactTask)
	return m, nil
}

// readsOpinion reports whether the user is among the readers of a private opinion.
func (m Loaded) readsOpinion(o procedure.PrivateOpinion) bool {
	_, isApplicant := m.applicantActor()
	if (isApplicant && !m.isPartyToCase()) || m.who.Has(examinerRoles...) {
		return true
	}
	return slices.ContainsFunc(m.Tasks, func(t record.Task) bool {
		isNamed := t.Stage == o.Stage || slices.Contains(o.Readers, t.Stage)
		return isNamed && m.holdsAssignedPost(t) && m.checkTaskRecusal(t) == nil
	})
}

// withholdsAnswer reports whether the user may not read the opinion and files of an answer to t. Whoever was handed t reads his own.
func (m Loaded) withholdsAnswer(t record.Task, answer procedure.Answer) bool {
	if !m.withheld.HasOpinion(t.Stage, answer) {
		return false
	}
	return !m.holdsTask(t) || m.checkTaskRecusal(t) != nil
}

func (m Loaded) redactTask(t record.Task) record.Task {
	if t.Opinion != "" && m.withholdsAnswer(t, t.Answer) {
		t.Opinion = withheldOpinion
	}
	if hasHelpersReply(t) && m.withholdsAnswer(t, procedure.NoAnswer) {
		t.Handed = &record.Handed{By: t.Handed.By, How: t.Handed.How, Text: withheldOpinion}
	}
	return t
}

// hasHelpersReply reports whether a helper (委派) has handed t back with an opinion.
func hasHelpersReply(t record.Task) bool {
	return t.Handed != nil && t.Handed.How == procedure.ActAnswer
}

// redactListedTask is redactTask for a row of a list. Lists have other people's tasks only while these are open.
func (s *Service) redactListedTask(ctx context.Context, t record.Task) (record.Task, error) {
	if !t.Unfinished() || !hasHelpersReply(t) || !s.ProcedureOfTask(t).Withheld.HasOpinion(t.Stage, procedure.NoAnswer) {
		return t, nil
	}
	m, err := s.loadCurrent(ctx, t.Case)
	return m.redactTask(t), err
}

// isPrivateAnswer reports whether e is an answer, a helper's reply or a corrected opinion, and isPrivate holds for it.
func (m Loaded) isPrivateAnswer(e procedure.Event, isPrivate func(record.Task, procedure.Answer) bool) bool {
	if len(m.proc.Withheld.Opinions) == 0 {
		return false
	}
	if corrected, is := e.AsCorrectedOpinion(); is {
		return m.isPrivateCorrection(corrected, isPrivate)
	}
	var moved procedure.Moved
	if e.Type == procedure.TaskMoved && json.Unmarshal(e.Data, &moved) == nil {
		return moved.How == procedure.ActAnswer && isPrivate(m.findTask(moved.Task), procedure.NoAnswer)
	}
	var answered procedure.Answered
	if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &answered) != nil {
		return false
	}
	t := m.findTask(answered.Task)
	t.Stage = answered.Stage // a superseded task may not be loaded
	return isPrivate(t, answered.Answer)
}

func (m Loaded) isPrivateCorrection(o procedure.CorrectedOpinion, isPrivate func(record.Task, procedure.Answer) bool) bool {
	t := m.findTask(o.Task)
	t.Stage = o.Stage
	if t.Answer != procedure.NoAnswer {
		return isPrivate(t, t.Answer)
	}
	stage, _ := m.proc.Stage(o.Stage) // the answer has been taken back, and may have been any
	return slices.ContainsFunc(stage.Options, func(option procedure.Option) bool { return isPrivate(t, option.Answer) })
}

// withholdsCorrected reports whether the user may not read an opinion that a correction changes.
func (m Loaded) withholdsCorrected(o procedure.CorrectedOpinion) bool {
	return m.isPrivateCorrection(o, m.withholdsAnswer)
}

// withholdsFiles reports whether the files of e belong to an opinion, or to a filing, that is withheld from the user.
func (m Loaded) withholdsFiles(e procedure.Event) bool {
	switch {
	case len(m.withheld.Opinions) == 0:
		return false
	case e.Type == procedure.CaseStarted:
		return m.withheld.HasOpinion("", procedure.NoAnswer)
	case e.Type == procedure.CorrectionProposed || e.Type == procedure.CaseCorrected:
		return m.withheld.HasOpinion("", procedure.NoAnswer) || slices.ContainsFunc(correctedFieldsOf(e).Opinions, m.withholdsCorrected)
	}
	return m.isPrivateAnswer(e, m.withholdsAnswer)
}

// withholdsNote reports whether e has an opinion that the user may not read.
func (m Loaded) withholdsNote(e procedure.Event) bool {
	return e.Note != "" && m.isPrivateAnswer(e, m.withholdsAnswer)
}

// eventWithoutWithheld returns e without the names and the opinion that are withheld from the user, and without its hashes.
func (m Loaded) eventWithoutWithheld(e procedure.Event) procedure.Event {
	e.Hash, e.Prev = "", ""
	e.Fields = withoutNames(e.Fields, m.withheld.Names)
	if m.withholdsNote(e) {
		e.Note = withheldOpinion
	}
	return e
}

// hasWithheld reports whether the record of the case holds a name or an opinion that is withheld from the user.
func (s *Service) hasWithheld(ctx context.Context, m Loaded) (bool, error) {
	if m.withheld.IsEmpty() {
		return false, nil
	}
	events, _, err := s.loadEventsWithFiledForm(ctx, record.Case{Number: m.Case.Number}) // also those recorded since m was loaded
	return slices.ContainsFunc(events, func(e procedure.Event) bool {
		return m.withholdsNote(e) || len(listNames(e.Fields, m.withheld.Names)) > 0
	}), err
}

// hidesHashes reports whether the hashes of the case cover anything that the user may not read. hidden are his hidden fields.
func (s *Service) hidesHashes(ctx context.Context, m Loaded, hidden []string) (bool, error) {
	if len(hidden) > 0 {
		return true, nil
	}
	if hides, err := s.hasHiddenSupplier(ctx, m); hides || err != nil {
		return hides, err
	}
	return s.hasWithheld(ctx, m)
}

// listSensitiveTexts returns those names and private opinions in events that the user reads, and that other readers may not.
func (m Loaded) listSensitiveTexts(events []procedure.Event) (texts []string) {
	isPrivate := func(t record.Task, answer procedure.Answer) bool { return m.proc.Withheld.HasOpinion(t.Stage, answer) }
	for _, e := range events {
		if len(m.withheld.Names) == 0 {
			texts = append(texts, listNames(e.Fields, m.proc.Withheld.Names)...)
		}
		if e.Note != "" && m.isPrivateAnswer(e, isPrivate) && !m.withholdsNote(e) {
			texts = append(texts, e.Note)
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// RedactDraft returns d without what its owner may not read. The draft of an answer that the case has refused holds the whole form.
func (s *Service) RedactDraft(ctx context.Context, d record.Draft) (record.Draft, error) {
	var kept struct {
		Case   string
		Fields json.RawMessage
	}
	if json.Unmarshal(d.Form, &kept) != nil || kept.Case == "" || len(kept.Fields) == 0 {
		return d, nil
	}
	m, err := s.loadCurrent(ctx, kept.Case)
	if procedure.IsNotFound(err) {
		p, _ := s.Procedure(d.Kind)
		m.withheld = p.Withheld
	} else if err != nil {
		return d, err
	}
	d.Form, err = editMembers(d.Form, func(name string, value json.RawMessage) (json.RawMessage, error) {
		if name == "fields" {
			return withoutNames(value, m.withheld.Names), nil
		}
		return value, nil
	})
	return d, err
}
