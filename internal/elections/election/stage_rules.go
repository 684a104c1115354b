package election

import "context"

// This file is the table of which checks run on the form at each stage of an election. CheckStage applies it.

// A historyCheck checks or completes a form with the case's history. A readingCheck also reads other stored data.
type (
	historyCheck func(*checker, *history)
	readingCheck func(*checker, context.Context, Records, *history) error
)

// stageRules say how the form of one stage is validated. The fields are optional, and are used in their order.
type stageRules struct {
	// load completes the form from other records.
	load readingCheck
	// propose suggests values for empty fields. It is left out when an earlier answer is corrected.
	propose readingCheck
	// derive holds the functions that compute fields from the answer. With deriveOnly, nothing is checked after them.
	derive     []historyCheck
	deriveOnly bool
	// list is the field with the people that the stage enters. They are compared with the voters' roll.
	list string
	// alone runs the checks that need only the form. The functions in checks compare the form with the history, and
	// those in consult compare it with other stored data.
	alone   func(*checker)
	checks  []historyCheck
	consult readingCheck
	// movesDay is true if the stage sets another election day. At other stages, the remaining dates of the timetable
	// are checked.
	movesDay bool
}

// rulesByStage has the rules of the stages that bring a form; the empty stage is the filing. For IncidentStages,
// see CheckIncident.
var rulesByStage = map[string]stageRules{
	"": {alone: (*checker).requireCommunityTermAndChooser},
	Committee.Name: {
		propose: (*checker).proposeMeetings,
		alone:   (*checker).checkCommittee,
		consult: (*checker).proposeOffice,
	},
	SchemeStage: {consult: (*checker).proposeOffice},
	Method.Name: {propose: (*checker).proposeMethod, alone: (*checker).checkMethod},
	Roll.Name:   {alone: (*checker).checkVoterCount, checks: []historyCheck{(*checker).checkRegistrationEnded}},
	Nomination.Name: {
		propose: (*checker).proposeNominees,
		derive: []historyCheck{
			(*checker).correctDeaths,
			(*checker).clearVettingDecisions,
			(*checker).warnIfNominationsOpen,
			(*checker).recordLeaversInNomination,
		},
		list:  "people",
		alone: (*checker).checkNomination,
		checks: []historyCheck{
			(*checker).warnOfEarlierFailures,
			(*checker).warnIfNoWoman,
			(*checker).warnOfPartyExcess,
		},
		consult: (*checker).checkNobodyDropped,
	},
	Vetting.Name:        {derive: []historyCheck{(*checker).vetNominees}, deriveOnly: true},
	Revetting.Name:      {derive: []historyCheck{(*checker).vetNominees}, deriveOnly: true},
	WriteInVetting.Name: {derive: []historyCheck{(*checker).vetWriteIns}, deriveOnly: true},
	Preselection.Name: {
		load:    (*checker).loadVoters,
		derive:  []historyCheck{(*checker).fillPeople, (*checker).applyPreselection},
		list:    "people",
		alone:   (*checker).checkFinalListAndVoterCount,
		checks:  []historyCheck{(*checker).checkVetted, (*checker).checkVoteOrder, (*checker).warnIfNoWoman},
		consult: (*checker).checkNobodyDropped,
	},
	Final.Name: {
		propose: (*checker).proposeArrangements,
		derive:  []historyCheck{(*checker).fillPeople, (*checker).recordLeavers},
		list:    "people",
		alone:   (*checker).checkFinalListAndVoterCount,
		checks: []historyCheck{
			(*checker).checkVetted,
			(*checker).checkVoteOrder,
			(*checker).warnIfNoWoman,
			(*checker).checkEnoughOrganisers,
		},
		consult: (*checker).checkNobodyDropped,
	},
	StandDown.Name: {
		derive: []historyCheck{(*checker).restoreLeavers, (*checker).fillPeople, (*checker).recordLeavers},
		list:   "people",
		alone:  (*checker).checkRemainingCandidates,
		checks: []historyCheck{
			(*checker).checkWithdrawals,
			(*checker).checkVoteOrder,
			(*checker).warnIfNoWoman,
			(*checker).refuseDuringTieBreak,
		},
	},
	EarlyLeave.Name: {
		derive:  []historyCheck{(*checker).restoreLeavers, (*checker).fillPeople, (*checker).recordLeavers},
		list:    "people",
		alone:   (*checker).checkRemainingCandidates,
		checks:  []historyCheck{(*checker).checkWithdrawals, (*checker).checkVoteOrder, (*checker).warnIfNoWoman},
		consult: (*checker).checkBallotUnused,
	},
	LateLeave.Name: {
		derive:  []historyCheck{(*checker).recordLeavers},
		checks:  []historyCheck{(*checker).checkLateLeavers},
		consult: (*checker).checkAnnulledSeats,
	},
	Renomination.Name: {
		propose: (*checker).completeNominees,
		derive: []historyCheck{
			(*checker).correctDeaths,
			(*checker).restoreLeavers,
			(*checker).clearVettingDecisions,
			(*checker).recordLeaversInRenomination,
		},
		list: "people",
		checks: []historyCheck{
			(*checker).checkRenomination,
			(*checker).warnOfEarlierFailures,
			(*checker).warnOfDisqualified,
			(*checker).warnIfNoWoman,
			(*checker).warnOfPartyExcess,
		},
		consult: (*checker).checkNobodyDropped,
	},
	Disqualify.Name:       {derive: []historyCheck{(*checker).disqualify}, deriveOnly: true},
	ChangeOrganisers.Name: {derive: []historyCheck{(*checker).changeOrganisers}},
	CorrectRoll.Name:      {consult: (*checker).correctRoll},

	Place.Name: {
		propose: (*checker).proposeArrangements,
		list:    "staff",
		alone:   (*checker).checkPollingPlaces,
		consult: (*checker).checkStationVoters,
	},
	Proxies.Name:     {list: "proxies", alone: (*checker).checkProxies, consult: (*checker).checkMobileProxies},
	LateMeeting.Name: {checks: []historyCheck{(*checker).checkLateMeeting}},
	AddMobileVoters.Name: {
		checks:  []historyCheck{(*checker).checkOnlyBoxesGrow},
		consult: (*checker).checkStationVoters,
	},
	Arrange.Name: {
		derive: []historyCheck{(*checker).applyDeclines},
		alone:  (*checker).checkNextBallotDay,
		checks: []historyCheck{(*checker).warnOfFewCandidates, (*checker).checkNewElectionLimit},
	},
	MoveNext.Name: {alone: (*checker).checkNextBallotDay, checks: []historyCheck{(*checker).checkNewElectionLimit}},
	NewDay.Name: {
		alone:    (*checker).checkElectionDayInFuture,
		checks:   []historyCheck{(*checker).checkNewElectionLimit},
		movesDay: true,
	},
	MoveDay.Name: {
		alone:    (*checker).checkElectionDayInFuture,
		checks:   []historyCheck{(*checker).checkNewElectionLimit},
		consult:  (*checker).checkWithinTerm,
		movesDay: true,
	},
	Bar.Name: {
		alone:   (*checker).checkBarredNames,
		checks:  []historyCheck{(*checker).checkBarredWinners},
		consult: (*checker).checkAnnulledSeats,
	},
	Leaders.Name: {
		alone:  (*checker).checkSupervisorNames,
		checks: []historyCheck{(*checker).checkSupervisorsIndependent, (*checker).checkGroupLeaders},
	},
}

// run applies the stage's rules to ch.form, and checks it against the roll and the plan. If s.deriveOnly or
// ch.unsettled, it only derives.
func (s stageRules) run(ctx context.Context, r Records, ch *checker, h *history) error {
	if s.load != nil {
		if err := s.load(ch, ctx, r, h); err != nil {
			return err
		}
	}

	if s.propose != nil && !ch.past {
		if err := s.propose(ch, ctx, r, h); err != nil {
			return err
		}
	}

	for _, derive := range s.derive {
		derive(ch, h)
	}
	if s.deriveOnly || ch.unsettled {
		return nil
	}
	if err := s.checkForm(ctx, r, ch, h); err != nil {
		return err
	}
	if s.movesDay {
		return ch.checkMovedDay(h)
	}

	return ch.checkRemainingDays(h)
}

// checkForm checks ch.form against the roll, the history and other records.
func (s stageRules) checkForm(ctx context.Context, r Records, ch *checker, h *history) error {
	if err := ch.checkAgainstRoll(ctx, r, h, s.list); err != nil {
		return err
	}
	if s.alone != nil {
		s.alone(ch)
	}
	for _, check := range s.checks {
		check(ch, h)
	}
	if s.consult == nil {
		return nil
	}
	return s.consult(ch, ctx, r, h)
}
