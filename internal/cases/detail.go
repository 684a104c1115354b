package cases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// abridgeFrom is how many superseded tasks make a case long. With fewer, the whole case is read quickly enough.
const abridgeFrom = 100

// Detail returns all that the page of a case shows, as the session may read it. With current, a long case leaves out
// what later rounds have superseded (CaseDetail.Abridged). Actions, warnings and briefs never depend on that part.
func (s *Service) Detail(ctx context.Context, number string, current bool) (*CaseDetail, error) {
	page := &detailBuilder{service: s, number: number}
	if err := page.load(ctx, current); err != nil {
		return nil, err
	}

	// A step may read what those before it have added.
	steps := []func(context.Context) error{
		page.addCase,
		page.addStepsVersions,
		page.addTasks,
		page.loadWaitsAndCopies,
		page.addDeadlinesAndWaits,
		page.addNotices,
		page.addFiling,
		page.addSentence,
		page.addNotesAndHead,
		page.addFamily,
		page.applyExtension,
		page.applyHiddenFields,
		page.addSummaries,
		page.addRemainingWork,
		page.explainUnrecorded,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	return page.detail, nil
}

// detailBuilder holds what the steps of Detail share.
type detailBuilder struct {
	service  *Service
	number   string
	abridged bool
	loaded   Loaded
	latest   Loaded // loaded without the superseded tasks
	calendar *calendar.Calendar
	waits    []record.Wait

	detail *CaseDetail
}

// load reads the case and the calendar. With current, it abridges a long case.
func (b *detailBuilder) load(ctx context.Context, current bool) error {
	s := b.service

	var err error
	if current {
		if b.abridged, err = s.Reader.HasSupersededTasks(ctx, b.number, abridgeFrom); err != nil {
			return err
		}
	}
	if b.loaded, err = s.load(ctx, b.number, b.abridged); err != nil {
		return err
	}
	if b.calendar, err = s.Reader.Calendar(ctx, ""); err != nil {
		return err
	}

	if b.loaded.branches, err = s.loadBranches(ctx, b.loaded); err != nil {
		return err
	}
	if b.loaded.superiors, err = s.loadSuperiors(ctx, b.loaded); err != nil {
		return err
	}
	if err := s.Lists.FillExpected(ctx, b.loaded.Tasks); err != nil {
		return err
	}

	noted, err := s.WithResultNotes(ctx, b.loaded.Case)
	if err != nil {
		return err
	}

	b.loaded.Case = noted[0]
	b.loaded.Case.NameState(b.loaded.Proc)
	b.latest = b.loaded.withoutSuperseded()
	return nil
}

// addCase begins the detail with the case, its procedure, its stages, the user's actions and the replies.
func (b *detailBuilder) addCase(ctx context.Context) error {
	b.detail = &CaseDetail{
		Case:      b.loaded.Case,
		Procedure: b.service.procedureHead(ctx, b.loaded),
		Clerks:    b.loaded.clerks,
		Copies:    []record.Copy{},
		Abridged:  b.abridged,
		Stages:    b.loaded.Stages,
		Actions:   actionViews(removeOperatorActions(b.latest.allActions(), b.loaded.Who)),
		Tasks:     []TaskView{},
		ReadsOnly: b.loaded.Who.ReadsOnly(),
	}

	if err := b.service.proposeLateReason(ctx, b.loaded, b.detail.Actions); err != nil {
		return err
	}

	var err error
	b.detail.Replies, err = b.service.loadReplies(ctx, b.loaded)
	return err
}

// addTasks adds a view of each task. An abridged case keeps only the rounds of stages that have one.
func (b *detailBuilder) addTasks(ctx context.Context) error {
	awaited, err := b.service.Awaited(ctx, b.loaded.Tasks)
	if err != nil {
		return err
	}

	alsoFor := b.loaded.OtherUnitsByTask()
	for _, task := range b.loaded.Tasks {
		view, err := b.service.completeTaskView(ctx, b.latest, b.service.taskView(b.latest, task, b.calendar))
		if err != nil {
			return err
		}
		view.AlsoFor, view.Awaited = alsoFor[task.ID], awaited[task.ID]
		b.detail.Tasks = append(b.detail.Tasks, view)
	}

	if b.abridged {
		b.detail.Stages = slices.DeleteFunc(slices.Clone(b.loaded.Stages), b.loaded.hasNoTask)
	}
	return nil
}

// loadWaitsAndCopies reads the case's waits and adds its copies. An abridged case has the open waits, and no copies.
func (b *detailBuilder) loadWaitsAndCopies(ctx context.Context) error {
	var err error
	if b.abridged {
		b.waits, err = b.service.Lists.OpenWaits(ctx, []string{b.number})
		return err
	}

	if b.detail.Copies, err = b.service.Reader.CaseCopies(ctx, b.number); err != nil {
		return err
	}
	b.waits, err = b.service.Reader.CaseWaits(ctx, b.number)
	return err
}

// addDeadlinesAndWaits adds the deadlines, each with the state that its waits and tasks give it, and then the waits.
func (b *detailBuilder) addDeadlinesAndWaits(ctx context.Context) error {
	waitsByCode := map[string][]record.Wait{} // those of early releases have no code
	for _, wait := range b.waits {
		waitsByCode[wait.What] = append(waitsByCode[wait.What], wait)
	}

	tasksByClock := map[string][]record.Task{}
	var datedBack []record.Task // they may have met a total period
	for _, task := range b.loaded.Tasks {
		tasksByClock[task.Clock] = append(tasksByClock[task.Clock], task)
		if !task.HappenedOn.IsZero() {
			datedBack = append(datedBack, task)
		}
	}

	for _, deadline := range b.loaded.deadlines {
		deadline.Deadline.Ledger = nil
		waits := slices.Concat(waitsByCode[deadline.Clock], waitsByCode[""])
		tasks := slices.Concat(datedBack, tasksByClock[deadline.Clock])

		view := b.service.deadlineView(deadline, b.calendar)
		view.StateName = deadline.StateName(waits, tasks, b.loaded.Now)
		b.detail.Deadlines = append(b.detail.Deadlines, view)
	}

	if err := b.service.RewordChildWaits(ctx, b.waits); err != nil {
		return err
	}
	b.detail.Waits = waitViews(b.loaded.Proc, b.waits, b.service.Clock.Now())
	return nil
}

// addNotices adds the case's notices. In a procedure that is defined as data, a display that takes objections ends with
// its case.
func (b *detailBuilder) addNotices(ctx context.Context) error {
	notices, err := b.service.CaseNotices(ctx, b.loaded.Case.Number)
	if err != nil {
		return err
	}
	if b.detail.Notices, err = b.service.NoticeViews(ctx, notices); err != nil {
		return err
	}

	displaysHaveEnded := b.loaded.Proc.Definition != "" && !b.loaded.Case.State.Open()
	for i := range b.detail.Notices {
		notice := &b.detail.Notices[i]
		if notice.MayObject && displaysHaveEnded {
			notice.Open = false
			notice.MayObject = false
			notice.ObjectLeft = nil
		}
	}
	return nil
}

// addFiling adds the whole application. applyHiddenFields later removes what the user may not read.
func (b *detailBuilder) addFiling(ctx context.Context) error {
	var err error
	if b.detail.Filing, err = b.service.LoadFilingView(ctx, b.loaded); err != nil {
		return err
	}
	b.detail.Filing.Warnings, err = b.service.Invoices().
		RenewWarnings(ctx, b.loaded.InvoiceClaim(), b.detail.Filing.Warnings)
	return err
}

// addSentence adds the sentence that says why the case has halted, or else where it stands.
func (b *detailBuilder) addSentence(ctx context.Context) error {
	var err error
	if b.detail.Sentence, err = b.service.describeHalt(ctx, b.loaded.Case); err != nil {
		return err
	}

	b.detail.Halted = b.detail.Sentence.Text != ""
	if !b.detail.Halted {
		b.detail.Awaiting = b.latest.describeAwaiting(b.waits)
		b.detail.Sentence, err = b.service.describeCase(ctx, b.latest, b.waits, b.calendar)
	}
	return err
}

// addNotesAndHead adds the notes on the accounts that have acted, and the head of the case's log.
func (b *detailBuilder) addNotesAndHead(ctx context.Context) error {
	var err error
	if b.detail.AccountNotes, err = b.service.accountNotes(ctx, b.loaded); err != nil {
		return err
	}
	b.detail.Head, err = b.service.loadHead(ctx, b.loaded.Case)
	return err
}

// addFamily adds the linked cases, and names in the hints of actions the open children that would end with the case.
func (b *detailBuilder) addFamily(ctx context.Context) error {
	family, err := b.service.LoadFamily(ctx, b.loaded.Who.Scope, b.number)
	if err != nil {
		return err
	}
	b.service.setStateNames(family)
	b.detail.Family = family

	isOpen := func(c record.Case) bool { return c.State.Open() }
	hasOpenChild := family != nil && slices.ContainsFunc(family.Children, isOpen)
	if !isOpen(b.loaded.Case) || !hasOpenChild {
		return nil
	}

	events, err := b.service.Reader.RareEvents(ctx, b.number)
	if err != nil {
		return err
	}
	b.service.addEndingChildrenToHints(b.detail.Actions, family.Children, events)
	return nil
}

// applyExtension lets the procedure's feature add to the detail.
func (b *detailBuilder) applyExtension(ctx context.Context) error {
	add := b.service.ExtensionOf(b.loaded.Proc).Detail
	if add == nil {
		return nil
	}
	return add(ctx, b.detail)
}

// applyHiddenFields removes the fields that the user may not read, and the hash that covers them. It adds the warnings
// that the user may read.
func (b *detailBuilder) applyHiddenFields(ctx context.Context) error {
	hidden, err := b.loaded.HiddenFields()
	if err != nil {
		return err
	}

	hidesHashes, err := b.service.HidesHashes(ctx, b.loaded, hidden)
	if err != nil {
		return err
	}
	if hidesHashes {
		b.detail.Head.Hash = ""
	}

	if b.detail.Warnings, err = b.service.currentDoubts(ctx, b.latest, hidden); err != nil {
		return err
	}

	hidden = b.loaded.withoutShared(hidden, b.detail.Filing.Form)
	b.detail.Filing, err = b.service.FilterFiling(ctx, b.loaded, b.detail.Filing, hidden)
	return err
}

// addSummaries adds the matter of the case and the briefs of the user's own tasks. They quote the application, so this
// step comes after applyHiddenFields.
func (b *detailBuilder) addSummaries(ctx context.Context) error {
	var err error
	if b.detail.Matter, err = b.service.describeMatter(ctx, b.loaded, b.detail.Filing.Form); err != nil {
		return err
	}
	return b.service.addBriefs(ctx, b.latest, b.detail, func(task TaskView) bool { return task.My })
}

// addRemainingWork adds what is to be done outside the case's own tasks: its duties, its settlement and the tasks of
// its children.
func (b *detailBuilder) addRemainingWork(ctx context.Context) error {
	var err error
	if b.detail.Duties, err = b.service.Duties().OfCase(ctx, b.loaded.Case); err != nil {
		return err
	}
	if b.detail.Settlement, err = b.service.Debts().Settlement(ctx, b.loaded.Case); err != nil {
		return err
	}
	if b.detail.Settlement.Stands() {
		if _, b.detail.MayDispute, err = b.service.Debts().FindCreditor(ctx, b.loaded.Case); err != nil {
			return err
		}
	}
	b.detail.ChildTasks, err = b.service.listChildTasks(ctx, b.detail.Family)
	return err
}

// explainUnrecorded says why the page lacks the private fields, if the reading cannot be recorded. It removes the
// actions, since a form that was sent back without these fields would clear them.
func (b *detailBuilder) explainUnrecorded(context.Context) error {
	if b.loaded.IsUnrecorded {
		b.detail.Unrecorded = UnrecordedNote
		b.detail.Actions = []ActionView{}
	}
	return nil
}

// hasNoTask reports whether none of loaded's tasks belongs to a round of a stage.
func (loaded Loaded) hasNoTask(of record.Stage) bool {
	return !slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Stage == of.Stage && t.Round == of.Round
	})
}

// procedureHead returns the description of the case's procedure that the case's page needs.
func (s *Service) procedureHead(ctx context.Context, loaded Loaded) ProcedureHead {
	intake := s.Intakes[loaded.Case.Kind]
	return ProcedureHead{
		Kind:     loaded.Case.Kind,
		Name:     loaded.Case.KindName,
		Stages:   loaded.Proc.ForClients().Stages,
		Board:    loaded.Proc.Board,
		Lists:    intake.Publishes != nil,
		Compares: intake.Alike != nil || countsCases(loaded.Proc),
		Slip:     s.MayIssueSlip(ctx, loaded) == nil,
		Refuses:  loaded.Proc.Refuses,
		Planned:  intake.PlanDays != nil && loaded.Proc.Board == "",
		Clerks:   loaded.Proc.HasClerks(),
		Defined:  loaded.Proc.Definition != "",
	}
}

// loadHead returns the sequence number and hash of a case's last event.
func (s *Service) loadHead(ctx context.Context, kase record.Case) (Head, error) {
	if kase.Seq == 0 {
		return Head{}, nil
	}
	events, err := s.Reader.Events(ctx, kase.Number, kase.Seq-1, 1)
	if err != nil || len(events) == 0 {
		return Head{Seq: kase.Seq}, err
	}
	return Head{Seq: events[0].Seq, Hash: events[0].Hash}, nil
}
