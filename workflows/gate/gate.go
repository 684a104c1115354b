// Package gate lists the version gates of all workflows. Temporal replays a running workflow on the current code, so
// each change of behaviour is guarded by a gate, as with workflow.GetVersion. A case that passed that point on older
// code keeps the old path, and every other case takes the new one. Case.UsesNewPath evaluates ("asks") a gate.
//
// Histories and journals store the ids, so an id never changes, and a gate stays for as long as the cases of the
// releases before it are promised to run. The comment after each gate names the first release that has it, or says
// "next" until that release is kept.
package gate

import (
	"fmt"

	"go.temporal.io/sdk/workflow"
)

// ID identifies a gate. A case asks it once, and keeps the answer.
type ID string

// IsNewInHistory asks Temporal whether a workflow takes the new path. A procedure must use Case.UsesNewPath instead,
// which also writes the answer to the case's journal.
func (id ID) IsNewInHistory(ctx workflow.Context) bool {
	return workflow.GetVersion(ctx, string(id), workflow.DefaultVersion, 1) > workflow.DefaultVersion
}

// Series is a gate that a case asks again under a new id each time. A running case can thus take the new path at a
// later pass, although it took the old one before.
type Series string

// At returns the id of one gate of the series.
func (s Series) At(pass any) ID { return ID(fmt.Sprint(string(s), pass)) }

// The gates of every procedure.
const (
	CosigningCutShort             ID = "cosigning-cut-short"                                  // de3fe92
	ClockOfSeries                 ID = "clock-of-series"                                      // de3fe92
	EarlyEndIsAnnounced           ID = "an early end is announced"                            // de3fe92
	EarlyEndAwaitsChanges         ID = "an early end awaits running changes"                  // 678f80b
	LateByAcceptance              ID = "late by acceptance"                                   // de3fe92
	Journal                       ID = "journal"                                              // a58e6f1
	SentBackFromAdviser           ID = "sent back from an adviser's task"                     // a58e6f1
	NoRemindersOfOptionalStage    ID = "no reminders of an optional stage"                    // a58e6f1
	ReportGoesToNamedSuperior     ID = "a report goes to the superior that its command names" // a58e6f1
	InTimeUntilSilenceCounts      ID = "in time until silence counts"                         // a58e6f1
	SuperiorOfEachCommunity       ID = "superior of each community"                           // a58e6f1
	ConfirmationIsDueWithHeldTask ID = "a confirmation is due with the task that it holds"    // 4fc9676
	ProposerGainsNoTime           ID = "the proposer of a correction gains no time"           // 4fc9676
	LateTaskStaysLate             ID = "a late task stays late if its new period is over"     // 4fc9676
	RepeatedStepKeepsDay          ID = "a repeated step keeps its day"                        // 678f80b
	RepeatedStepStaysLate         ID = "a repeated step stays late"                           // 4fc9676
	PeriodOfWorkIsShortened       ID = "a correction shortens a period of work"               // 4fc9676
	PassedDayStays                ID = "a day that has passed stays the deadline"             // 9e1747a
	PauseHasRealDays              ID = "a pause has the real days of its steps"               // 9e1747a
	ConfirmationHasDeadline       ID = "a confirmation has a deadline"                        // 4383fa5
	BackfillIsCopied              ID = "a backfilled answer is copied to the superior"        // 4383fa5
	PeriodAwaitsUnreached         ID = "a period awaits a unit that nothing has reached"      // next
)

// The gates of definitions.
const (
	LetterNamesAllApprovers ID = "a letter names all approvers"      // 4fc9676
	RefusalVoidsGrant       ID = "a refusal voids a letter of grant" // 4fc9676
	ClockRunsFromTrueDay    ID = "a clock runs from the true day"    // next
	PeriodIsDueFromItsEnd   ID = "a period is due from its end"      // next
)

// The gates of admissions.
const (
	WithdrawnEmergencyIsPaid          ID = "a withdrawn emergency is paid"          // 9e1747a
	AdmissionExpiresUnpublished       ID = "expired-unpublished"                    // de3fe92
	AdmissionExpiresUnfunded          ID = "expired-unfunded"                       // de3fe92
	AdmittedCommunitiesAreTold        ID = "admitted communities are told"          // a58e6f1
	LeftOutCommunitiesAreTold         ID = "left-out communities are told"          // a58e6f1
	HeardCommunitiesAreTold           ID = "admission-tells-heard"                  // a58e6f1
	InquiryStaysInItsRun              ID = "an inquiry stays in its run"            // a58e6f1
	UnconfirmedCommunitiesAreReported ID = "unconfirmed communities are reported"   // a58e6f1
	AbandonedSupplementLapses         ID = "an abandoned supplement lapses"         // 4fc9676
	ListFollowsWorkload               ID = "the list follows the workload"          // 4fc9676
	ExitPassesCorrectedReport         ID = "the exit passes a corrected report"     // 4fc9676
	FinalReportOpensNearEnd           ID = "the final report opens near the end"    // 678f80b
	CommunitiesHaveTimeToConfirm      ID = "communities have time to confirm"       // 678f80b
	StreetsAreToldOfEmergency         ID = "streets are told of an emergency"       // 9e1747a
	AddedCommunitiesAreHeard          ID = "added communities are heard"            // 4383fa5
	LapseIsAnnounced                  ID = "the lapse of an emergency is announced" // 4383fa5
	ManyOpenReportsStayInJournal      ID = "many open reports stay in the journal"  // next
	StreetIsAskedLikeOthers           ID = "a street is asked like a department"    // next
	StopIsRecorded                    ID = "the stop of an emergency is recorded"   // next
)

// The gates of polls.
const (
	RollIsChecked       ID = "roll-checked"           // b10c125
	VoteNoticeIsDated   ID = "notice-dated"           // b10c125
	ResultIsChecked     ID = "result-checked"         // b10c125
	ExtensionOnItsClock ID = "extension-on-its-clock" // b10c125
	EntryAfterClose     ID = "entry-after-close"      // a58e6f1
)

// The gates of elections.
//
// Some also need a mark in the filing, which an election of an earlier release lacks. Facts.Timed is needed for
// NominationWindow, OpenUntilPoll, ArrangementsStayOpen and ObjectionsFromPublication, and the figure ShortageFigure
// for ShortageOnPollingDay.
const (
	ByElectionRoll                   ID = "by-election roll"                                // b10c125
	CandidatesMeeting                ID = "candidates' meeting"                             // b10c125
	VotersRoll                       ID = "voters' roll"                                    // b10c125
	ObjectionsToRenewedRoll          ID = "objections to a renewed roll"                    // b10c125
	VacanciesAfterByElection         ID = "vacancies after a by-election"                   // de3fe92
	MembersLeftByRecord              ID = "members left by the record"                      // de3fe92
	VacancyOnRecord                  ID = "vacancy on record"                               // de3fe92
	NominationWindow                 ID = "nomination window"                               // de3fe92
	NextBallotDueFromElectionDay     ID = "another ballot is due from the election day"     // de3fe92
	WriteInVetting                   ID = "write-in vetting"                                // de3fe92
	OpenUntilPoll                    ID = "open until the poll"                             // de3fe92
	ProxiesEndAtPoll                 ID = "proxies end at the poll"                         // de3fe92
	WaitForNextBallot                ID = "wait for another ballot"                         // de3fe92
	WithdrawalsBeforeNextBallot      ID = "withdrawals before another ballot"               // de3fe92
	ShortageOnPollingDay             ID = "a shortage on the polling day"                   // de3fe92
	SummaryAppliesAnnulments         ID = "the summary applies annulments"                  // de3fe92
	RegistrationSegment              ID = "segment of the registration"                     // de3fe92
	ObjectionsFromPublication        ID = "objections from publication"                     // de3fe92
	RollCorrections                  ID = "corrections of the roll"                         // de3fe92
	PartyRunoff                      ID = "party runoff"                                    // de3fe92
	PartyMeetsAgainIfNobodyIsElected ID = "party meeting after a ruling that elects nobody" // de3fe92
	ArrangementsStayOpen             ID = "arrangements stay open"                          // a58e6f1
	ElectionEndIsAnnounced           ID = "the early end of an election is announced"       // a58e6f1
	HandoverDueFromLastBallot        ID = "the handover is due from the last ballot"        // a58e6f1
	HandoverDueFromLastStation       ID = "the handover is due from the last station"       // 678f80b
	RollHoldsAgain                   ID = "a roll holds again"                              // a58e6f1
	RecountReopensBallot             ID = "an ordered recount reopens its ballot"           // a58e6f1
	PartyObjectionAsksForNewList     ID = "an objection asks for a new list at once"        // a58e6f1
	CutOfRollIsReported              ID = "a cut of the roll is reported"                   // 4fc9676
	DroppedBoxGoesToDecider          ID = "a dropped mobile box goes to the decider"        // 4fc9676
	CountPrecedesItsTask             ID = "a count may precede its task"                    // 4383fa5
	ResultBearsItsDay                ID = "a result bears the day of its count"             // 4383fa5
)

// The gates of purchases and grants.
const (
	RefusedComplaintIsTold          ID = "told of a refusal"                                     // b10c125
	NewGrantListAfterReview         ID = "a new list after a new review"                         // de3fe92
	RulingBetweenRounds             ID = "a ruling between rounds"                               // de3fe92
	DepositsReturnedInEveryRound    ID = "deposits are returned in every round"                  // de3fe92
	IntentAfterChangeOfChannel      ID = "intent after a change of channel"                      // de3fe92
	DepositsRecalledAtEarlyEnd      ID = "deposits are recalled at an early end"                 // de3fe92
	RulingEndsDuties                ID = "a ruling ends the duties of the signing"               // de3fe92
	DutiesCountFromDayOnPaper       ID = "duties count from the day on the paper"                // de3fe92
	SmallPurchaseEndsWithNotice     ID = "a displayed small purchase ends with a notice"         // de3fe92
	NewTenderInsteadOfNextCandidate ID = "a new tender instead of the next candidate"            // a58e6f1
	FinanceIsToldOfChangedResult    ID = "finance is told of a changed result"                   // a58e6f1
	ServiceBeginsBesideDuties       ID = "the service begins beside the duties of the signing"   // a58e6f1
	ReviewersGetLateScoring         ID = "the reviewers get a copy of late scoring rules"        // 4fc9676
	FinanceIsToldOfCancellation     ID = "finance is told of a cancellation"                     // 4fc9676
	PaymentIsLateAtOnce             ID = "a payment whose day has passed is late at once"        // 4fc9676
	SettlementIsRestated            ID = "a restated settlement changes what is paid"            // 4fc9676
	CashierIsAskedToPayOnly         ID = "the cashier is asked only when a payment is due"       // 4fc9676
	FinanceIsToldOfCollusion        ID = "finance is told of collusion"                          // 678f80b
	DepositsRecalledBetweenRounds   ID = "deposits are recalled between rounds"                  // 678f80b
	PeriodsRunFromPlacement         ID = "periods run from a placement"                          // 9e1747a
	DefenceRunsFromCopies           ID = "a defence runs from the day of the copies"             // 9e1747a
	SigningIsDatedFromResult        ID = "a signing is dated from the result"                    // 4383fa5
	RenewalTakesItsTrueDay          ID = "a renewal is dated before its funding"                 // 4383fa5
	BuyerIsToldOfUpholding          ID = "the buyer is told that it can end the contract"        // 4383fa5
	SmallStepsPrecedeTasks          ID = "the steps of a small purchase may precede their tasks" // 4383fa5
	AgreementPrecedesTask           ID = "a grant agreement may precede its task"                // 4383fa5
	ProjectSkipsPastWaits           ID = "a project does not wait for a day that has passed"     // 4383fa5
	PostponedInvitationIsReported   ID = "a postponed invitation is reported"                    // 4383fa5
	RenewalAwaitsItsBudget          ID = "a renewal awaits its budget without a deadline"        // 4383fa5
	HoldStopsFinalAccount           ID = "a hold stops the final account"                        // next
)

// The series, each with what tells its gates apart. The search for the inputs of a run without a journal assumes that a
// series whose id ends in @ stays on the old path once it has taken it.
const (
	RerunAfterRewrite Series = "rerun-corrected-"       // de3fe92: by the number of changes of the form
	OwnDeadline       Series = "own-deadline#"          // de3fe92: by the number of the case's last event
	OneCommandAtATime Series = "one command at a time@" // a58e6f1: by the number of overlapping commands
	SeparateStarts    Series = "separate-starts@"       // a58e6f1: by the day
	DueWithinLimit    Series = "due-within-limit#"      // 678f80b: by the number of the case's last event
	EmergencyIsPaid   Series = "emergency-is-paid-"     // 678f80b: by the day
	Checkpoint        Series = "checkpoint@"            // a58e6f1: by the length of the history
	// b10c125: by the code of a notice that has "added" in an election's notices.json
	AddedNotice            Series = "notice-"
	WithdrawalIsReported   Series = "withdrawal-reported-"   // 678f80b: by the day
	RenominationIsDated    Series = "renomination-dated-"    // 678f80b: by the day
	HeldUpPollIsReported   Series = "held-up-poll-reported-" // 678f80b: by the day
	PollRulingIsDated      Series = "poll-ruling-dated-"     // 678f80b: by the day
	FlowFailedCount        Series = "flow-failed-count-"     // de3fe92: by how often it was asked
	FlowReevaluates        Series = "flow-reevaluate-"       // de3fe92: by how often it was asked
	FlowSilenceIsNoConsent Series = "flow-silence-"          // de3fe92: by how often it was asked
	FlowChildEnds          Series = "flow-child-ends-"       // de3fe92: by how often it was asked
	FlowChildFailure       Series = "flow-child-failure-"    // de3fe92: by how often it was asked

	NextWorkday         Series = "next-workday@"            // 4383fa5: by the day
	DefaultPeriodIsFree Series = "default-period-extended-" // 4383fa5: by the id of the command
	SuspensionKeepsDays Series = "suspension-keeps-days-"   // 4383fa5: by the id of the command
	HoldKeepsDays       Series = "hold-keeps-days-"         // 4383fa5: by the event that proposed the correction
	HoldReachesPayer    Series = "hold-reaches-payer-"      // next: by the number of the remedy
	LimitIsExtended     Series = "limit-extended-"          // 4383fa5: by the id of the command
)
