package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// keptWarnings returns the warnings of a check that are stored for the reviewers; never nil. They are stored unencrypted and shown to all who
// see the case, so those that may speak of a private field are left out. The warnings of a definition may quote any field.
func keptWarnings(p procedure.Procedure, found []procedure.Finding) []procedure.Finding {
	kept := []procedure.Finding{}
	private, err := p.Private()
	if err != nil || len(private) > 0 && p.Definition != "" {
		return kept
	}
	for _, f := range found {
		field, _, _ := strings.Cut(f.Field, ".")
		_, isPrivate := private[field]
		if f.Level == procedure.Warn && !isPrivate && (field != "" || len(private) == 0) {
			kept = append(kept, procedure.Finding{Level: f.Level, Code: f.Code, Field: f.Field, Message: f.Message})
		}
	}
	return kept
}

func rewritesApplication(stage procedure.Stage) bool {
	return slices.Contains(stage.Writes, procedure.Application)
}

// warnings returns what the applicant was warned of in the last version of the application that he wrote.
func (s *Service) warnings(ctx context.Context, m Loaded, filing record.Filing) ([]procedure.Finding, error) {
	id, form := m.lastApplication(filing)
	command, err := s.Reader.Command(ctx, id)
	if err != nil && procedure.AsError(err) == nil { // a command that is not stored has no warnings
		return nil, err
	}
	rechecker, can := s.Intakes[m.Case.Kind].(procedure.Rechecker)
	if command.Warnings != nil || !can || m.Case.State != procedure.Running {
		return command.Warnings, nil
	}
	who := procedure.Filer{Actor: procedure.Actor{Unit: m.Case.Unit, Role: m.Case.InitiatorRole}, District: m.Case.District, Rules: m.filed,
		Case: m.Case.Number, Filed: m.Case.StartedAt}
	found, err := rechecker.Recheck(ctx, form, who)
	return keptWarnings(m.proc, found), err
}

// lastApplication returns the command that filed or last corrected an application, and its form.
func (m Loaded) lastApplication(filing record.Filing) (command string, form json.RawMessage) {
	if len(filing.Versions) == 0 {
		return filing.Command, filing.Form
	}
	for _, v := range slices.Backward(filing.Versions[1:]) {
		if stage, _ := m.proc.Stage(v.Stage); rewritesApplication(stage) {
			return v.Command, v.Form
		}
	}
	return filing.Command, filing.Versions[0].Form
}
