package admission

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/slicex"
)

// State is the current state of an application for admission. Fold computes it by applying the case's stored events
// in order.
type State struct {
	procedure.History
	// applied is the scope as the applicant has filed or last corrected it. A form and its facts name
	// these fields alike.
	applied json.RawMessage
	// appliedAt is the event of that filing or answer.
	appliedAt int64
	// decisions are the answers of the joint meeting in its last round, and in those whose decision that round has
	// only reconsidered. Of one that was taken back and given again, only the last is here.
	decisions []procedure.TaskAnswer
	// rejection is the opinion with which the joint meeting has last objected.
	rejection string
	added     addedHearings
}

// Fold computes the state from the events of a case.
func Fold(events []procedure.Event) (s State, err error) {
	err = s.History.Fold(events, s.applyEvent)
	return s, err
}

// applyEvent updates s with one event: it records the scope of a filing or correction, or an answer of
// the joint meeting.
func (s *State) applyEvent(m procedure.Moment, payload any) error {
	s.added.follow(m, payload)
	if m.Type == procedure.CaseCorrected {
		return s.applyCorrection(m.Event)
	}
	switch p := payload.(type) {
	case procedure.Started:
		s.applied, s.appliedAt = p.Filing.Facts, m.Seq
		if len(m.Fields) > 0 { // see procedure.WithFiledForm
			s.applied = m.Fields
		}
	case procedure.Answered:
		if p.Stage == Supplement.Name && p.Amends != nil {
			s.applied, s.appliedAt = m.Fields, m.Seq
		}
		if p.Stage == Decision.Name {
			s.applyDecision(procedure.TaskAnswer{Moment: m, Answered: p})
		}
	}
	return nil
}

// applyCorrection copies the corrected fields into the applied scope, unless they were entered later, by
// the joint meeting.
func (s *State) applyCorrection(e procedure.Event) error {
	var made procedure.Corrected
	if err := json.Unmarshal(e.Data, &made); err != nil || made.Since > s.appliedAt {
		return err
	}
	var applied, corrected map[string]json.RawMessage
	err := errors.Join(json.Unmarshal(s.applied, &applied), json.Unmarshal(e.Fields, &corrected))
	if err != nil {
		return err
	}
	for _, field := range made.Fields {
		applied[field] = corrected[field]
	}
	s.applied, err = json.Marshal(applied)
	return err
}

// applyDecision records an answer of the joint meeting. It replaces an earlier answer to the same task, and all
// of earlier rounds, unless it follows the hearing of an added community.
func (s *State) applyDecision(a procedure.TaskAnswer) {
	if a.Answer == procedure.Object {
		s.rejection = a.Note
	}
	if len(s.decisions) > 0 && a.Round > s.decisions[0].Round && !s.added.hasBegun {
		s.decisions = nil
	}
	if i := slices.IndexFunc(s.decisions, func(o procedure.TaskAnswer) bool { return o.Task == a.Task }); i >= 0 {
		s.decisions[i] = a
		return
	}
	s.decisions = append(s.decisions, a)
}

// Conditions returns the terms on which the joint meeting admitted the matter, one on each line.
func (s State) Conditions() string {
	terms := slicex.FilterMap(s.decisions, func(a procedure.TaskAnswer) (string, bool) {
		return a.Note, a.Answer == procedure.AgreeIf && a.Note != ""
	})
	return strings.Join(terms, "\n")
}

// rejectionReason returns the beginning of the opinion with which the joint meeting rejected the case.
func (s State) rejectionReason() string {
	reason := strings.TrimRight(strings.Join(strings.Fields(s.rejection), " "), "。")
	return plaintext.Excerpt(reason, reasonLength)
}
