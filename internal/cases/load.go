package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/nextstep"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads a case from the database into a Loaded, from which its actions and views are computed. The scope is
// the set of cases that the user may see. A task is superseded once a later pass through its stage has replaced it.

// Load reads a case within the session's scope, with the data from which its actions are computed.
func (s *Service) Load(ctx context.Context, number string) (Loaded, error) {
	return s.load(ctx, number, false)
}

// load is Load. If abridged, it reads no superseded task, and only the stopped clocks that a task or a stage names.
func (s *Service) load(ctx context.Context, number string, abridged bool) (Loaded, error) {
	read := s.Reader.CaseDesk
	if abridged {
		read = s.Reader.CurrentDesk
	}
	loaded, err := s.loadForActing(ctx, number, read)
	if err != nil {
		return loaded, err
	}

	if abridged {
		ofTasks := slicex.Map(loaded.Tasks, func(t record.Task) string { return t.Clock })
		ofStages := slicex.Map(loaded.Proc.Stages, func(stage procedure.Stage) string { return stage.Clock })
		loaded.deadlines, err = s.Reader.CurrentDeadlines(ctx, number, slices.Concat(ofTasks, ofStages))
	} else {
		loaded.deadlines, err = s.Reader.CaseDeadlines(ctx, number)
	}

	if err != nil {
		return loaded, err
	}
	if loaded.deadlines, err = s.prepareDeadlinesForDisplay(ctx, number, loaded.deadlines); err != nil {
		return loaded, err
	}

	if loaded.withdrawal, err = s.loadWithdrawalState(ctx, loaded); err != nil {
		return loaded, err
	}
	if loaded.Who.Has(procedure.Operator) { // only an operator republishes a notice
		loaded.Notices, err = s.loadNoticesToRepublish(ctx, number)
	}
	return loaded, err
}

// LoadForReading loads a case that the user sees, with enough data to decide what the user may read, but
// not to list actions.
func (s *Service) LoadForReading(ctx context.Context, number string) (Loaded, error) {
	return s.loadDesk(ctx, number, s.Reader.CaseDesk)
}

// deskReader is Reader.CaseDesk or Reader.CurrentDesk.
type deskReader func(ctx context.Context, scope record.Scope, number string) (record.Desk, error)

// LoadCurrent is LoadForReading without the superseded tasks, on which no permission depends.
func (s *Service) LoadCurrent(ctx context.Context, number string) (Loaded, error) {
	return s.loadDesk(ctx, number, s.Reader.CurrentDesk)
}

// loadDesk loads a case in the session's scope, with the tasks that read returns. It narrows the principal to the posts
// that see the case.
func (s *Service) loadDesk(ctx context.Context, number string, read deskReader) (Loaded, error) {
	who := access.From(ctx)
	desk, err := read(ctx, who.Scope, number)
	if err != nil {
		return Loaded{}, err
	}
	loaded, err := s.loadFrom(ctx, desk)
	if err != nil {
		return loaded, err
	}
	loaded.IsUnrecorded = record.ReadingsHaveFailed(ctx)
	if loaded.Who, err = s.Access.ForCase(ctx, who, number); err != nil {
		return loaded, err
	}
	return s.applyWithheld(ctx, loaded)
}

// LoadWithoutDeadlines is Load without the deadlines and notices, on which the actions on a task do not depend.
func (s *Service) LoadWithoutDeadlines(ctx context.Context, number string) (Loaded, error) {
	return s.loadForActing(ctx, number, s.Reader.CaseDesk)
}

// loadForActing loads a case like loadDesk, and adds the state of its amendments and its blocked answers.
func (s *Service) loadForActing(ctx context.Context, number string, read deskReader) (Loaded, error) {
	loaded, err := s.loadDesk(ctx, number, read)
	if err != nil {
		return loaded, err
	}
	if loaded, err = s.loadAmendmentState(ctx, loaded); err != nil {
		return loaded, err
	}
	loaded.blockers, err = s.loadBlockers(ctx, loaded.Proc, loaded.Tasks)
	return loaded, err
}

// Loaded is a case with the data from which its actions are computed. It is pure data, with no reader and no clock.
type Loaded struct {
	Who        *access.Principal
	Now        time.Time           // case time
	Proc       procedure.Procedure // with the rules that the case was filed with
	Filed      procedure.Filing    // only the pinned rules; zero for a procedure that is defined as data
	Case       record.Case
	Tasks      []record.Task
	Stages     []record.Stage
	deadlines  []record.Deadline
	Notices    []record.Notice
	blockers   map[string]map[procedure.Answer]Blocker // by task id
	amendState amendmentState
	withdrawal withdrawalState
	Parties    []procedure.Party     // the parties that the form names
	correctors []procedure.Corrector // see loadCorrectors
	authors    []money.Author        // see loadAuthors
	clerks     []record.Clerk        // see loadClerks
	clerkUnit  record.Unit           // the unit in which the clerks work
	superseded []int                 // see record.Desk
	happened   *procedure.Happened   // the earlier day of the answer that is being checked; nil: today
	// Secretariat is Extension.Secretariat.
	Secretariat *Secretariat
	// clerkingParty is Extension.ClerkingParty.
	clerkingParty procedure.PartyKind
	// hasAbleClerks is set if the case has a clerk today, and no Extension.ClerkLimit applies.
	hasAbleClerks bool
	// branches is loaded only for the pages on which tasks are answered. If it is nil, hints name every branch.
	branches *nextstep.Branches
	// IsUnrecorded is set if the user's reading cannot be recorded, so that he reads no private field.
	IsUnrecorded bool
	// uncomputed are the computed fields that have no value yet.
	uncomputed []string
	// Withheld is the part of proc.Withheld that the user may not read. It has been removed from Tasks.
	Withheld procedure.Withheld
	conceal  concealer // it has been applied to Tasks
	// superiors are the posts to which open tasks are escalated, by task id. A zero Holder means that there is none.
	// They are loaded only for operators.
	superiors map[string]procedure.Holder
	Snapshot  *procedure.Snapshot // input of the permission rules; nil until WithSnapshot builds it
}

// withoutSuperseded returns the case without the tasks that a later round has repeated: see record.Desk.Superseded.
func (loaded Loaded) withoutSuperseded() Loaded {
	if len(loaded.superseded) == 0 {
		return loaded
	}
	all := loaded.Tasks
	loaded.Tasks = nil
	for i, t := range all {
		if _, superseded := slices.BinarySearch(loaded.superseded, i); !superseded {
			loaded.Tasks = append(loaded.Tasks, t)
		}
	}
	loaded.superseded = nil
	loaded.Snapshot = nil
	return loaded
}

// WithSnapshot returns the case with its snapshot built, so that all actions of a page share one.
func (loaded Loaded) WithSnapshot() Loaded {
	if loaded.Snapshot == nil {
		d := record.Desk{
			Case:   loaded.Case,
			Tasks:  loaded.Tasks,
			Stages: loaded.Stages,
			Waits:  loaded.amendState.waits,
		}.Snapshot(loaded.Proc, loaded.deadlines, loaded.Now)
		d.Figures, d.Units = loaded.amendState.figures, loaded.amendState.units
		d.Displayed = slices.ContainsFunc(loaded.Notices, mayBeRepublished)
		loaded.Snapshot = &d
	}
	return loaded
}

// loadFrom builds a Loaded from a case and its tasks (desk), and loads its procedure, pinned rules, parties and
// clerks. It sets no principal.
func (s *Service) loadFrom(ctx context.Context, desk record.Desk) (loaded Loaded, err error) {
	loaded = Loaded{
		Now:        s.Clock.Now(),
		Case:       desk.Case,
		Tasks:      desk.Tasks,
		Stages:     desk.Stages,
		superseded: desk.Superseded,
	}
	if loaded.Proc, err = s.ProcedureOf(ctx, desk.Case.Kind, desk.Case.Version); err != nil {
		return loaded, err
	}
	if loaded, err = s.applyPinnedRules(ctx, loaded); err != nil {
		return loaded, err
	}
	loaded.Secretariat = s.ExtensionOf(loaded.Proc).Secretariat

	form := s.lazyForm(ctx, desk.Case.Number)
	if loaded.uncomputed, err = uncomputedFields(loaded.Proc, form); err != nil {
		return loaded, err
	}
	if loaded.correctors, err = s.loadCorrectors(ctx, loaded); err != nil {
		return loaded, err
	}
	if loaded.authors, err = s.loadAuthors(ctx, loaded); err != nil {
		return loaded, err
	}

	if loaded.Parties, err = s.loadParties(ctx, loaded.Proc, desk.Case.Number, form); err != nil {
		return loaded, err
	}
	return s.loadClerks(ctx, loaded)
}

// LoadUnscoped loads a case with its current tasks, whether or not the user sees it. It sets no principal.
func (s *Service) LoadUnscoped(ctx context.Context, number string) (Loaded, error) {
	desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
	if err != nil {
		return Loaded{}, err
	}
	return s.loadFrom(ctx, desk)
}

// lazyForm returns a function that reads a case's form at its first call. Most procedures do not need
// it to load a case.
func (s *Service) lazyForm(ctx context.Context, number string) func() (json.RawMessage, error) {
	return sync.OnceValues(func() (json.RawMessage, error) { return s.Reader.CaseForm(ctx, number) })
}

// loadedFromTask returns a Loaded with only the task t, without reading its case. The case's state is always Running.
func (s *Service) loadedFromTask(who *access.Principal, t record.Task) Loaded {
	kind := s.ProcedureOfTask(t)
	return Loaded{
		Who:   who,
		Now:   s.Clock.Now(),
		Proc:  kind,
		Case:  record.Case{Number: t.Case, Kind: t.Kind, State: procedure.Running, Suspended: t.Suspended},
		Tasks: []record.Task{t},
	}
}

// LoadTask loads the task id («case number.seq») and its case in the session's scope. Deadlines and superseded
// tasks may be missing.
func (s *Service) LoadTask(ctx context.Context, id string) (Loaded, record.Task, error) {
	number := id[:max(0, strings.LastIndexByte(id, '.'))]
	for _, read := range []deskReader{s.Reader.CurrentDesk, s.Reader.CaseDesk} {
		loaded, err := s.loadForActing(ctx, number, read)
		if err != nil && !procedure.IsNotFound(err) {
			return Loaded{}, record.Task{}, err
		}
		if i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == id }); i >= 0 {
			return loaded, loaded.Tasks[i], nil
		}
	}
	return Loaded{}, record.Task{}, procedure.NoTask()
}

// FindProcedure returns the procedure of the case that caseOrTask (a case number or task id) names. If that case cannot
// be loaded, it returns the procedure of kind, or the zero value if kind is unknown or belongs to another district.
func (s *Service) FindProcedure(ctx context.Context, kind procedure.Kind, caseOrTask string) procedure.Procedure {
	number, _, _ := strings.Cut(caseOrTask, ".")
	if loaded, err := s.LoadCurrent(ctx, number); err == nil {
		return loaded.Proc
	}
	if p, _ := s.Procedure(kind); p.District == "" || p.District == access.From(ctx).District {
		return p
	}
	return procedure.Procedure{}
}

// ScopedContext returns a context whose principal has only the posts that see the case. Routes that name
// several cases need it.
func (loaded Loaded) ScopedContext(ctx context.Context) context.Context {
	return access.NewContext(ctx, loaded.Who)
}
