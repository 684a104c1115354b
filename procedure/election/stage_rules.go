package election

import "context"

// historyStep checks or completes a form with the case's history. readingStep reads other records too.
type (
	historyStep func(*checker, *history)
	readingStep func(*checker, context.Context, Records, *history) error
)

// stageRules say how the form of one stage is validated. The fields are optional, and are used in their order.
type stageRules struct {
	// load completes the form from other records.
	load readingStep
	// derive holds the steps that compute fields from the answer. With deriveOnly, nothing is checked after them.
	derive     []historyStep
	deriveOnly bool
	// list is the field with the people that the stage enters. They are compared with the voters' roll.
	list string
	// alone checks what can be judged from the form alone, checks compare it with the history, and consult with other records.
	alone   func(*checker)
	checks  []historyStep
	consult readingStep
	// movesDay: the stage sets another election day. At the others, the remaining steps of the plan are checked.
	movesDay bool
}

// rulesByStage has the rules of the stages that bring a form; the empty stage is the filing. For IncidentStages, see CheckIncident.
var rulesByStage = map[string]stageRules{
	"":             {alone: (*checker).filing},
	Committee.Name: {alone: (*checker).committee},
	Method.Name:    {alone: (*checker).method},
	Roll.Name:      {alone: (*checker).roll},
	Nomination.Name: {
		derive: []historyStep{(*checker).correctDeaths, (*checker).clearChecks, (*checker).windowOpen},
		list:   "people", alone: (*checker).nomination,
		checks: []historyStep{(*checker).returning, (*checker).womanStands},
	},
	Vetting.Name:        {derive: []historyStep{(*checker).vetNominees}, deriveOnly: true},
	Revetting.Name:      {derive: []historyStep{(*checker).vetNominees}, deriveOnly: true},
	WriteInVetting.Name: {derive: []historyStep{(*checker).vetWriteIns}, deriveOnly: true},
	Preselection.Name: {
		load:   (*checker).loadVoters,
		derive: []historyStep{(*checker).keepList, (*checker).preselect},
		list:   "people", alone: (*checker).candidates,
		checks: []historyStep{(*checker).selection, (*checker).inVoteOrder, (*checker).womanStands},
	},
	Final.Name: {
		derive: []historyStep{(*checker).leave},
		list:   "people", alone: (*checker).candidates,
		checks: []historyStep{(*checker).selection, (*checker).inVoteOrder, (*checker).womanStands},
	},
	StandDown.Name: {
		derive: []historyStep{(*checker).restore, (*checker).keepList, (*checker).leave},
		list:   "people", alone: (*checker).standDown,
		checks: []historyStep{(*checker).withdrawal, (*checker).inVoteOrder, (*checker).womanStands},
	},
	EarlyLeave.Name: {
		derive: []historyStep{(*checker).restore, (*checker).keepList, (*checker).leave},
		list:   "people", alone: (*checker).standDown,
		checks:  []historyStep{(*checker).withdrawal, (*checker).inVoteOrder, (*checker).womanStands},
		consult: (*checker).unissued,
	},
	LateLeave.Name: {
		derive:  []historyStep{(*checker).leave},
		checks:  []historyStep{(*checker).retirement},
		consult: (*checker).annulledSeats,
	},
	Renomination.Name: {
		derive: []historyStep{(*checker).correctDeaths, (*checker).restore, (*checker).clearChecks, (*checker).leaveMeanwhile},
		list:   "people",
		checks: []historyStep{(*checker).renomination, (*checker).returning, (*checker).womanStands},
	},
	Place.Name:   {list: "staff", alone: (*checker).place},
	Proxies.Name: {list: "proxies", alone: (*checker).proxies},
	Arrange.Name: {
		derive: []historyStep{(*checker).decline},
		alone:  (*checker).next,
		checks: []historyStep{(*checker).enoughCandidates, (*checker).newElection},
	},
	MoveNext.Name: {alone: (*checker).next, checks: []historyStep{(*checker).newElection}},
	NewDay.Name:   {alone: (*checker).newDay, checks: []historyStep{(*checker).newElection}, movesDay: true},
	MoveDay.Name:  {alone: (*checker).newDay, checks: []historyStep{(*checker).newElection}, consult: (*checker).withinTerm, movesDay: true},
	Bar.Name:      {alone: (*checker).barred, checks: []historyStep{(*checker).voided}, consult: (*checker).annulledSeats},
	Leaders.Name:  {alone: (*checker).supervisors, checks: []historyStep{(*checker).independent}},
}

// run applies the rules to the checker's form.
func (s stageRules) run(ctx context.Context, r Records, k *checker, h *history) error {
	if s.load != nil {
		if err := s.load(k, ctx, r, h); err != nil {
			return err
		}
	}
	for _, derive := range s.derive {
		derive(k, h)
	}
	if s.deriveOnly || k.unsettled {
		return nil
	}
	if err := k.onRoll(ctx, r, h, s.list); err != nil {
		return err
	}
	if s.alone != nil {
		s.alone(k)
	}
	for _, check := range s.checks {
		check(k, h)
	}
	if s.consult != nil {
		if err := s.consult(k, ctx, r, h); err != nil {
			return err
		}
	}
	if s.movesDay {
		return k.anotherDay(h)
	}
	return k.ahead(h)
}
