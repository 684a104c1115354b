package cases

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Extension is what a module adds to the cases of its procedures. Every function but Serves may be nil.
type Extension struct {
	// Serves reports whether the extension applies to a procedure. A procedure has at most one.
	Serves func(procedure.Procedure) bool
	// Blockers returns the answers of an open task that wait for the module's own data.
	Blockers func(ctx context.Context, p procedure.Procedure, t record.Task) (map[procedure.Answer]Blocker, error)
	// Complete writes the module's own data into the form of an answer, before the intake checks it. Its findings
	// block the answer.
	Complete func(
		ctx context.Context, c record.Case, t record.Task, form json.RawMessage,
	) (json.RawMessage, []procedure.Finding, error)
	// IsResent reports whether f refuses only values that the case, in the stages reached, has removed.
	// They are ignored.
	IsResent func(kind procedure.Kind, f procedure.Finding, reached []string, stored, sent json.RawMessage) bool
	// Follow runs in the user's request after an answer or a correction has taken effect in an open case, to bring
	// the module's own data into step with it. It must be idempotent. A request that was only accepted for later
	// (202) does not call it.
	Follow func(ctx context.Context, c record.Case) error
	// StageAwaitingPosts names a stage with EndsWhenReady that a change of posts can make ready, without an
	// event of its case.
	StageAwaitingPosts string
	// Parties returns the parties to a case that its form does not name, each with an account. It needs no session.
	Parties func(ctx context.Context, p procedure.Procedure, number string) ([]procedure.Party, error)
	// ClerkingParty is the kind of party who may be a clerk, except at the stages that exclude it.
	ClerkingParty procedure.PartyKind
	// Detail adds the module's fields to the page of a case.
	Detail func(ctx context.Context, d *CaseDetail) error
	// ResultNotes returns, by number, what other cases have changed in the results of some ended cases, in Chinese.
	ResultNotes func(ctx context.Context, ended []record.Case) (map[string]string, error)
	// Payment returns the money that an open task moves, or nil. isBooked reports that the module's tables decide that,
	// and not the form.
	Payment func(ctx context.Context, t record.Task) (_ *awaited.Payment, isBooked bool, _ error)
	// PaidInvoices returns the invoices that only the module's own tables have. It is called for every procedure.
	PaidInvoices func(ctx context.Context) ([]invoices.Use, error)
	// MatterFacts returns the facts that only the module's own tables have. They come first in the matter of a case.
	MatterFacts func(ctx context.Context, c record.Case) ([]procedure.MatterFact, error)
	// Brief adds what only the module's own tables have to the brief of a stage. The empty stage is the approval form.
	Brief func(ctx context.Context, c record.Case, stage string, b *hook.Brief) error
	// FollowClosed updates what the module has copied from a closed case, which has no workflow to do so, after a
	// correction. It must be idempotent.
	FollowClosed func(ctx context.Context, c record.Case) error
	// Archive adds the module's documents to the archive of a case.
	Archive func(ctx context.Context, c record.Case, a *Archive) error
	// Publications returns the attachments that the module shows to the public, before any is withdrawn.
	Publications func(ctx context.Context, c record.Case) ([]Publication, error)
	// NoticeText completes the recorded text of a notice for display and print.
	NoticeText func(text string) string
	// MarkNotices adds to Intake.MarkNotices what only the module's own tables, or other cases, tell. It is called
	// for every case, also one that the extension does not serve.
	MarkNotices func(ctx context.Context, number string, b *hook.NoticeBoard) error
	// Conceal returns a function that rewords what earlier releases have recorded of a case, and must not be shown.
	// It takes plain text and JSON.
	Conceal func(ctx context.Context, number string) func(text string) string
	// MayReadBallotFiles refuses the files that came in with ballots unless the session may see them. isUploader
	// says that the user has uploaded the file, and has lost no post since.
	MayReadBallotFiles func(ctx context.Context, number string, isUploader bool) error
	// MayReadRoll reports whether the session may see who is on the roll of a case: see procedure.RollNames.
	MayReadRoll func(ctx context.Context, c record.Case) (bool, error)
	// ClerkLimit returns a Chinese sentence if the clerks of a case cannot be given its roll, and otherwise "". They
	// can then draft answers, but do no clerical task. The module itself refuses its routes to them.
	ClerkLimit func(ctx context.Context, c record.Case) (string, error)
	// NameChairs returns, by the Seq of each event that a clerk has entered for a body whose chair the case knows, the
	// Actor.Post that also names that chair.
	NameChairs func(ctx context.Context, c record.Case) (map[int64]string, error)
	// Secretariat is the office that enters the results of the procedure's meeting, or nil.
	Secretariat *Secretariat
	// Recounts lets a correction name a ballot instead of values.
	Recounts Recounts
	// LastCount returns the latest count of a case for previews of notices, or nil. names is what the count's event
	// keeps in its fields.
	LastCount func(ctx context.Context, number string) (count *procedure.Counted, names json.RawMessage, err error)
}

// Blocker says why an answer cannot be given yet.
type Blocker struct {
	Why *procedure.Error
	// First is nil where nothing can be done, or where another answer of the task does it.
	First *FirstStep
	// LastDay is set if the answer is refused only because this day has passed.
	LastDay calendar.Date
	// Says is a default opinion, recorded if the user types none. If it is set, Why is nil and the
	// answer is not blocked.
	Says string
	// Covers are the keys of the records that Says describes. See procedure.Command.Covers.
	Covers []string
	// DoneOn is the day on which the work was done according to those records, or zero. See Service.addRecordedDay.
	DoneOn calendar.Date
	// AlwaysDated gives an answer the day DoneOn also if that day meets no deadline that has passed.
	AlwaysDated bool
	// AsksDay says that the step has most likely been taken before today, so that today is no default for its day.
	AsksDay bool
	// ByHand keeps the system from giving the answer, although the stage has EndsWhenReady.
	ByHand bool
}

// FirstStep is what has to be done before an answer can be given, and where.
type FirstStep struct {
	Label string `json:"label" doc:"the step to take first, in Chinese"`
	Link  string `json:"link" doc:"the page of the console on which the step is taken"`
}

// ExtensionOf returns the extension that serves a procedure, or the zero Extension.
func (s *Service) ExtensionOf(p procedure.Procedure) Extension {
	if i := slices.IndexFunc(s.Extensions, func(e Extension) bool { return e.Serves(p) }); i >= 0 {
		return s.Extensions[i]
	}
	return Extension{}
}

// WithResultNotes returns a copy of list in which Extension.ResultNotes are added to the notes of the ended cases. It
// asks each extension at most once.
func (s *Service) WithResultNotes(ctx context.Context, list ...record.Case) ([]record.Case, error) {
	noted := slices.Clone(list)
	for _, e := range s.Extensions {
		if e.ResultNotes == nil {
			continue
		}

		ended := slicex.Filter(list, func(c record.Case) bool {
			p, _ := s.Procedure(c.Kind)
			return c.ClosedAt != nil && e.Serves(p)
		})
		if len(ended) == 0 {
			continue
		}

		notes, err := e.ResultNotes(ctx, ended)
		if err != nil {
			return nil, err
		}
		for i, c := range noted {
			noted[i].ResultNote += notes[c.Number]
		}
	}
	return noted, nil
}

// LoadFamily returns the linked cases within a scope, with the notes on the listed results, or nil.
func (s *Service) LoadFamily(ctx context.Context, scope record.Scope, number string) (*record.Family, error) {
	family, err := s.Reader.Family(ctx, scope, number)
	if err != nil || family == nil {
		return nil, err
	}

	noted := *family
	for _, list := range []*[]record.Case{&noted.Children, &noted.Siblings, &noted.Later} {
		if *list, err = s.WithResultNotes(ctx, *list...); err != nil {
			return nil, err
		}
	}
	return &noted, nil
}

// followInModule calls Extension.Follow for an open case, and returns the case as it is afterwards.
func (s *Service) followInModule(ctx context.Context, c record.Case) (record.Case, error) {
	p, _ := s.Procedure(c.Kind)
	follow := s.ExtensionOf(p).Follow
	if follow == nil || !c.State.Open() {
		return c, nil
	}
	if err := follow(ctx, c); err != nil {
		return c, err
	}
	return s.Access.VisibleCase(ctx, c.Number)
}

// loadBlockers returns, by task id, the answers of open tasks that are blocked by a missing phone, unanswered
// objections, a disabled connection, the extension or Intake.RefusedAnswers. A Blocker with Says only sets a default
// opinion. Advisory tasks have none.
func (s *Service) loadBlockers(
	ctx context.Context, p procedure.Procedure, tasks []record.Task,
) (map[string]map[procedure.Answer]Blocker, error) {
	ofModule := s.ExtensionOf(p).Blockers
	refusedAnswers := s.Intakes[p.Kind].RefusedAnswers
	all := map[string]map[procedure.Answer]Blocker{}
	for _, t := range tasks {
		if !t.Unfinished() || !t.IsDeciding() { // advice decides nothing
			continue
		}

		all[t.ID] = map[procedure.Answer]Blocker{}
		if err := s.blockByContact(ctx, p, t, all[t.ID]); err != nil {
			return nil, err
		}
		if err := s.blockIfObjectionsOpen(ctx, p, t, all[t.ID]); err != nil {
			return nil, err
		}
		if err := s.blockDisconnected(ctx, p, t, all[t.ID]); err != nil {
			return nil, err
		}
		if err := s.blockOvertakenAnswers(ctx, p, tasks, t, all[t.ID]); err != nil {
			return nil, err
		}

		if ofModule != nil {
			found, err := ofModule(ctx, p, t)
			if err != nil {
				return nil, err
			}
			maps.Copy(all[t.ID], found)
		}

		if refusedAnswers != nil {
			refused, err := refusedAnswers(ctx, t.Case, t.Stage, s.Clock.Now())
			if err != nil {
				return nil, err
			}
			for answer, why := range refused {
				all[t.ID][answer] = Blocker{Why: why}
			}
		}

		blockIfInterrupted(p, tasks, t, all[t.ID])
	}

	return all, nil
}
