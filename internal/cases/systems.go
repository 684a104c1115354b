package cases

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Other programs use the API through service accounts. This file decides what they may do with cases. Only the server
// makes these checks, and the workflow does not repeat them.

// CheckSystemUnit returns a refusal unless a service account in a unit can be allowed to start a procedure. Stages at
// the applying unit need its posts, so the unit must be of a level at which people start the procedure.
func CheckSystemUnit(p procedure.Procedure, unit record.Unit) *procedure.Error {
	level := unit.Level
	if level != procedure.Community && level != procedure.Street {
		level = procedure.Department
	}
	staffed := slices.ContainsFunc(p.Starters(), func(r procedure.Role) bool {
		return r.Level() == level && !r.IsAllStaff()
	})

	atInitiator := slices.ContainsFunc(p.Stages, func(s procedure.Stage) bool {
		return s.Seat.Where == procedure.AtInitiator || s.Seat.Where == procedure.AtFiler
	})
	switch {
	case !p.AllowsServiceAccounts():
		return procedure.Errorf(procedure.Forbidden, "service.kind", "「%s」只能由工作人员发起。", p.Name)
	case atInitiator && (!staffed || unit.Level == procedure.District), !staffed && !p.Public:
		return procedure.Errorf(procedure.Forbidden, "service.kind", "「%s」由%s发起，设在%s的对接系统不能发起。",
			p.Name, p.Initiator.Title(), unit.Name)
	}

	return nil
}

// checkSystemStart refuses a service account that is not allowed to start a procedure.
func checkSystemStart(a record.ServiceAccount, p procedure.Procedure) *procedure.Error {
	switch {
	case !a.Has(record.ScopeStart):
		return access.MissingScope(a, record.ScopeStart)
	case !p.AllowsServiceAccounts() || !slices.Contains(a.Kinds, p.Kind):
		return procedure.Errorf(procedure.Forbidden, "service.kind",
			"「%s」不能发起「%s」。确有需要的，请联系系统管理员。", a.Name, p.Name)
	}
	return nil
}

// starterActions are what a service account may do in a case that it has started.
var starterActions = []procedure.Action{procedure.ActWithdraw, procedure.ActUrge, procedure.ActCopy}

// currentHolder returns who gets what a service account adds to its case: the holder of the oldest open task of a
// person or, if the case waits for something else, of the latest one. It returns nil if no person has had a task.
func (loaded Loaded) currentHolder() (latest *procedure.Holder) {
	for _, t := range loaded.Tasks {
		if t.Holder.Role == procedure.Service {
			continue
		}
		latest = &t.Holder
		if t.Unfinished() {
			break
		}
	}
	return latest
}

// addRemarkAction returns the action with which a service account adds a remark to a case. It is a copy (抄送) that
// requires a text and goes to whoever handles the case.
func (loaded Loaded) addRemarkAction() Action {
	o := loaded.caseAction(procedure.ActCopy, Needs{Opinion: true},
		"下一步：当前办理人收到提醒，补充的内容记入办理记录。")
	o.Label = "补充"
	if loaded.currentHolder() == nil {
		return o.withRefusal(procedure.Conflictf("copy.nobody", "本办件暂无办理人，请稍后补充。"))
	}
	return o
}

// loadAdditions returns, as one fact, what the service account that filed a case has added to it since, or nothing.
func (s *Service) loadAdditions(ctx context.Context, loaded Loaded) ([]procedure.MatterFact, error) {
	const longest = 300
	if loaded.Case.InitiatorRole != procedure.Service {
		return nil, nil
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	events, err := s.Reader.ServiceCopies(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	var notes []string
	for _, e := range events {
		if e, err = RedactEvent(e, hidden); err != nil {
			return nil, err
		}
		notes = append(notes, e.Note)
	}

	text := strings.Join(notes, "；")
	if text == "" {
		return nil, nil
	}
	if runes := []rune(text); len(runes) > longest {
		text = string(runes[:longest]) + "……（全文见「流程和记录」）"
	}

	return []procedure.MatterFact{{Title: "补充", Text: text}}, nil
}

// checkSystemAction lets a service account only answer its own tasks, and withdraw, urge and add to its own cases,
// within its scopes. People always pass.
func (loaded Loaded) checkSystemAction(c procedure.Command) *procedure.Error {
	a := loaded.Who.Service
	if a == nil {
		return nil
	}

	asked := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.ID == c.Task && t.Holder.User == a.User()
	})

	started := loaded.Case.Initiator == a.User() && a.Has(record.ScopeStart)
	switch {
	case c.Action == procedure.ActAnswer && asked && !a.Has(record.ScopeAnswer):
		return access.MissingScope(*a, record.ScopeAnswer)
	case c.Action == procedure.ActAnswer && asked, started && slices.Contains(starterActions, c.Action):
		return nil
	}

	return procedure.Errorf(procedure.Forbidden, "service.action",
		"对接系统仅可答复交其办理的环节，以及催办、补充和撤销其发起的办件。")
}

// startReferenced files and starts a case for which a service account sends its own reference number. The number
// replaces the idempotency key, so a system that lost its key still files only once. It refuses other users, and a
// number already used with other content.
func (s *Service) startReferenced(ctx context.Context, call idempotency.Call, in CaseInput) (*FilingResult, error) {
	if access.From(ctx).Service == nil {
		return nil, procedure.Invalidf("reference.unexpected", "仅对接系统发起的办件可填写对方编号。")
	}
	if in.Reference = strings.TrimSpace(in.Reference); in.Reference == "" {
		return nil, procedure.Invalidf("reference.empty", "对方编号不得为空；无编号时请省略 reference。")
	}

	call.Key = "s-" + idempotency.Digest("reference", call.User, in.Reference)[:40]
	// A sender that starts over uploads its files again, and they get other ids.
	contents, err := s.fileHashes(ctx, in.Files)
	if err != nil {
		return nil, err
	}

	canonical, err := canonicalForm(in.Form, true)
	if err != nil {
		return nil, err
	}
	call.Digest = idempotency.Digest(in.Kind, canonical, contents)

	// A stored reference may have the digest of the form's bytes instead of its values.
	first, err := s.Reader.Command(ctx, call.Key)
	if err == nil && first.Request == idempotency.Digest(in.Kind, []byte(in.Form), contents) {
		call.Digest = first.Request
	}

	stored, err := s.fileOnce(ctx, call, in)
	if errors.Is(err, ErrKeyReused) {
		if first, err := s.Reader.Command(ctx, call.Key); err == nil {
			return nil, procedure.Conflictf("reference.used", "编号 %s 已用于办件 %s，且内容与本次不一致。",
				in.Reference, first.Case)
		}
	}

	if err != nil {
		return nil, err
	}
	return s.StartStored(ctx, *stored, "")
}

// fileHashes returns the sorted SHA-256 hashes of attachments. It refuses attachments that the user may not use.
func (s *Service) fileHashes(ctx context.Context, ids []string) ([]string, error) {
	files, err := s.UsableFiles(ctx, ids)
	hashes := slicex.Map(files, func(f record.Attachment) string { return f.SHA256 })
	slices.Sort(hashes)
	return hashes, err
}
