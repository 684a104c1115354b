package server

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// correctionInput is a corrected application that is still being typed.
type correctionInput struct {
	TaskPath
	Body CheckInput
}

// checkCorrection judges an application while its applicant corrects it (补正). It never writes.
func (s *Server) checkCorrection(ctx context.Context, in *correctionInput) (*rest.Reply[procedure.Check], error) {
	m, t, err := s.taskMatter(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if no := m.judged().docket.Holds(t.ID, m.as(t)); no != nil {
		return nil, no
	}
	if !m.corrects(t) {
		return nil, errNoCorrection
	}
	_, check, err := s.corrected(ctx, m, t, in.Body.Form)
	return rest.Answer(check), err
}

var errNoCorrection = rest.Invalid("form.unexpected", "只有申请单位在补正时才能更改申请表。")

// corrects tells whether the holder of a task answers it with the application itself.
func (m matter) corrects(t record.Task) bool {
	stage, _ := m.kind.Stage(t.Stage)
	return stage.Corrects && t.Added == "" && t.Owner == nil
}

// disputes tells whether an answer sends the application back to somebody else, to be corrected.
func (m matter) disputes(t record.Task, o procedure.Option) bool {
	here, _ := m.kind.Stage(t.Stage)
	return t.Added == "" && t.Owner == nil && o.Opinion && slices.ContainsFunc(o.Then, func(name string) bool {
		stage, _ := m.kind.Stage(name)
		return stage.Corrects && stage.Seat != here.Seat
	})
}

// corrected judges a corrected application as a new one is judged, and says what its case must know of it: nil when nothing was
// changed. The applicant is the unit that filed it, whoever holds the task.
func (s *Server) corrected(ctx context.Context, m matter, t record.Task, form json.RawMessage) (*procedure.Amended, procedure.Check, error) {
	intake, err := s.intakeOf(ctx, m.kind)
	if err != nil {
		return nil, procedure.Check{}, err
	}
	filing, err := s.Reader.CaseFiling(ctx, m.kase.Number)
	if err != nil {
		return nil, procedure.Check{}, err
	}
	stage, _ := m.kind.Stage(t.Stage)
	who := m.applicant(t)
	check, err := intake.Check(ctx, form, who, s.now())
	if err != nil {
		return nil, procedure.Check{}, err
	}
	changed, fixed, err := m.changes(filing.Form, form, stage.Settled)
	if err != nil {
		return nil, procedure.Check{}, err
	}
	check.Findings = append(check.Findings, fixed...)
	check.OK = !slices.ContainsFunc(check.Findings, blocks)
	if !changed && len(stage.Asks) == 0 || !check.OK {
		return nil, check, nil
	}
	renewed, title, err := intake.File(ctx, form, who, s.now())
	return &procedure.Amended{Title: title, Facts: renewed.Facts}, check, err
}

// applicant is in whose name an application is corrected: the unit that filed it, whoever holds the task.
func (m matter) applicant(t record.Task) procedure.Filer {
	stage, _ := m.kind.Stage(t.Stage)
	by, _ := m.who.actorFor(t.Holder, m.kase.Kind)
	by.Unit, by.Role = m.kase.Unit, stage.Seat.Role
	return procedure.Filer{Actor: by, District: m.kase.District, Case: m.kase.Number, Filed: m.kase.StartedAt, Stage: t.Stage}
}

// changes tells whether two wordings of a form differ, and finds what no correction may change.
func (m matter) changes(old, form json.RawMessage, settled []string) (changed bool, fixed []procedure.Finding, err error) {
	var was, is map[string]any
	if err := json.Unmarshal(old, &was); err != nil {
		return false, nil, fmt.Errorf("the form of %s: %w", m.kase.Number, err)
	}
	if err := json.Unmarshal(form, &is); err != nil {
		return false, nil, rest.Invalid("form.malformed", "申请表格式不对。")
	}
	var schema struct {
		Properties map[string]struct {
			Title string `json:"title"`
		} `json:"properties"`
	}
	if err := json.Unmarshal(m.kind.Schema, &schema); err != nil {
		return false, nil, fmt.Errorf("the schema of %s: %w", m.kase.Kind, err)
	}
	stands := func(fields []string, why string) {
		for _, field := range fields {
			if !reflect.DeepEqual(worth(was[field]), worth(is[field])) {
				fixed = append(fixed, procedure.Finding{Level: procedure.Block, Code: "form.fixed", Field: field,
					Message: fmt.Sprintf(why, schema.Properties[field].Title)})
			}
		}
	}
	stands(m.kind.Fixed, "「%s」从申请时起已经生效，补正不能更改。需要更改的，请撤销后重新申请。")
	stands(settled, "「%s」在前面的环节已经确定，这里不能更改。")
	return !reflect.DeepEqual(was, is), fixed, nil
}

// worth is a value of a form; one that is left out says the same as an empty one.
func worth(v any) any {
	if v == false || v == "" {
		return nil
	}
	return v
}

// amending reads the application that comes with an answer. An answer without one leaves it as it is.
func (s *Server) amending(ctx context.Context, m matter, t record.Task, o offer, form json.RawMessage) (*procedure.Amended, error) {
	if len(form) == 0 || bytes.Equal(form, []byte("null")) {
		if stage, _ := m.kind.Stage(t.Stage); len(stage.Asks) > 0 && o.Needs.Form {
			return nil, rest.Invalid("form.required", "「%s」须先填写表格。", o.Label)
		}
		return nil, nil
	}
	if !o.Needs.Form {
		return nil, errNoCorrection
	}
	amended, check, err := s.corrected(ctx, m, t, form)
	if err == nil && !check.OK {
		err = refused(check)
	}
	return amended, err
}
