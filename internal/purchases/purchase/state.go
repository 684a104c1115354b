package purchase

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// State is the current state of a purchase. Fold computes it by applying the case's stored events in order. Checks,
// notices, documents and open data read it, and never the events.
type State struct {
	procedure.History
	// rule and pack hold the legal periods and limits that applied when the case was filed.
	rule rules.PurchaseRule
	pack rules.Pack

	Days map[string]calendar.Date // the day on which each stage ended, by stage name

	// Rounds are the attempts to award the purchase. The last is the current one; a folded state has at least one.
	Rounds []Round
	// Tenders are the invitations to submit offers, one in each round that has published its notice.
	Tenders []purchases.TenderRound
	OnPaper []string // the bidders of the last Count since the last invitation
	// ScoringPublished reports that a notice of the current round has published scoring rules.
	ScoringPublished bool
	// isInviting reports that the invitation has been answered, and its notice is not published yet.
	isInviting bool
	Documents  calendar.Date // the day on which the documents were last published or corrected
	// Amended is the last day on which the published documents of the current round were changed, or zero.
	Amended calendar.Date
	// Candidate is the current candidate's place in the ranking; 0: nobody is ranked yet.
	Candidate int
	Setback   Setback

	Publications []Publication
	Results      []Announcement
	// Announced is the day of the result that no later notice voided, or zero. Contracted reports that its
	// contract was signed.
	Announced  calendar.Date
	Contracted bool
	// StaleAwardee reports that the last result was announced without a form, which therefore holds the address of
	// an earlier winner.
	StaleAwardee bool
	Refund       Refund
	deposits     heldDeposits
	Holds        purchases.Holds // the ended suspensions by a 质疑 or 投诉
	isHeld       bool            // a suspension lasts now, since heldSince
	heldSince    calendar.Date
	releasedOn   calendar.Date // the real day on which the last remedy of the current suspension was decided

	// SignableFrom is the day on which signing with the present winner was first asked for; zero if never, or if a
	// remedy cancelled it.
	SignableFrom calendar.Date
	Signings     []Signing

	Serving bool // the service has begun
	Paid    int  // how many parts of the contract are paid
	// Opinions are what the communities have said, by the number of the part, from 1.
	Opinions map[int][]purchases.Opinion
	// These fields describe the part of the contract that is not paid yet. Checked is when it was last accepted, or
	// zero. Paying is true if its payment has been asked for.
	Checked time.Time
	Paying  bool

	placed placedDays
}

// Round is one attempt to award the purchase.
type Round struct {
	// Tenders is the length that State.Tenders had at the round's last event.
	Tenders    int
	Invitation *procedure.PostedNotice  // nil: it is not published yet
	Versions   []procedure.PostedNotice // the invitation and its corrections
	// Opening and Evaluation are the moments at which those stages ended, or nil if the round has not got that far.
	Opening, Evaluation *procedure.Moment
	Ended               calendar.Date // the day on which the round was declared failed, or zero
}

// Publication is a notice with the facts that it states. Its At is the real day that its step has named, if any.
type Publication struct {
	procedure.PostedNotice
	Stated noticeformat.NoticeFacts
	Round  int // the round's number, from 1
	// Repeats reports that it is a lot's copy of a notice of the whole purchase.
	Repeats     bool
	PublicFiles []string // attachments
	// Result is the last published result, and Signed is the day on which a signing was recorded. Both are as they
	// stood when this notice was published.
	Result Announcement
	Signed calendar.Date
	Void   Voiding // set only for the notice of a result, a contract or a cancellation
}

// Announcement is a published result.
type Announcement struct {
	procedure.Moment
	Notice string // the id of its notice
	Round  int
	Place  int                       // the place in the ranking, from 1
	Winner *noticeformat.NamedWinner // nil: the notice names nobody
	SignBy calendar.Date
	Void   Voiding
	// retracted is true if a correction has voided the result. That correction may have changed the winning offer.
	retracted bool
	former    bool // the notice has no recorded facts: see formerWinner
}

// Signing is the recorded signing of a contract.
type Signing struct {
	procedure.Moment
	Round        int
	Result       Announcement // the result that the contract follows; zero for a renewal
	StaleAwardee bool         // State.StaleAwardee at the time of the signing
	Published    bool
	Void         Voiding
}

// Voiding says when and why a result, and a contract on it, ceased to stand. It is zero while they stand.
type Voiding struct {
	Day   calendar.Date
	Cause string // the cause, in Chinese
}

// The causes of a Voiding.
const (
	winnerDeclined  = "供应商未签订合同"
	remedyUpheld    = "质疑或投诉成立"
	roundEnded      = "本次采购终止"
	recordCorrected = "开标或评审的记录经更正"
)

// String states the cause and the day in Chinese; empty if the result is in force.
func (v Voiding) String() string {
	if v.Cause == "" {
		return ""
	}
	if v.Cause == recordCorrected { // it may be said of a cancellation too
		return v.Cause + "，已于" + v.Day.Long() + "作废"
	}
	return v.Cause + "，采购结果已于" + v.Day.Long() + "作废"
}

// Setback is the reason that a termination notice would give if the round ended now.
type Setback int

// The setbacks.
const (
	ObjectionUpheld Setback = iota + 1 // an objection to a single source was upheld
	TooFewQualified
	TooFewValid
	NoCandidateLeft
	RemedyUpheld
	BuyerRestarts // the buyer has chosen a new round over the next candidate
)

// Refund is the first return of the losers' deposits in the current round.
type Refund struct {
	Day      calendar.Date // zero: there has been none
	Winner   string        // the supplier whose deposit was kept then
	Replaced bool          // another result has been announced since
}

// Record is a stored purchase.
type Record = purchases.Record[Form, State]

// Read reads a purchase. It returns nil if there is no such case.
func Read(ctx context.Context, cases procedure.Cases, number string) (*Record, error) {
	return purchases.ReadRecord[Form](ctx, cases, number, Fold)
}

// requireRecord is like Read, but returns a NotFound error if there is no such case.
func (i intake) requireRecord(ctx context.Context, number string) (*Record, error) {
	return purchases.RequireRecord[Form](ctx, i, number, Fold)
}

// candidateOf returns the place of the candidate on whom a task decides. It returns 0 for a task of another stage, and
// for that of an added signer, which may have no subject.
func candidateOf(t procedure.Opened) int {
	if t.Stage != Decided {
		return 0
	}
	return purchases.OrdinalOf(t)
}

// servedPartOf returns the part of the contract, from 1, that a task rates or accepts. It returns 0 for other tasks.
func servedPartOf(t procedure.Opened) int {
	if t.Stage != Opinion.Name && t.Stage != Acceptance.Name {
		return 0
	}
	return purchases.OrdinalOf(t)
}

// Fold computes the state of a purchase from its events. The writer of a notice passes only some types of events
// (hook.Intake.WriteNotice): what follows from tasks, waits, clocks and the entries of stages is then missing.
func Fold(events []procedure.Event) (State, error) {
	s := State{Days: map[string]calendar.Date{}, Rounds: make([]Round, 1), Opinions: map[int][]purchases.Opinion{}}
	err := s.History.Fold(events, s.apply)
	if err != nil {
		return s, err
	}
	s.rule, s.pack, err = loadRule(s.Pinned)
	return s, err
}

// Result returns the last published award, even if it has been voided. It returns the zero value if none was published.
func (s State) Result() Announcement {
	if len(s.Results) == 0 {
		return Announcement{}
	}
	return s.Results[len(s.Results)-1]
}

func (s *State) currentRound() *Round { return &s.Rounds[len(s.Rounds)-1] }

// apply updates the state with one event, of which m is the time and payload the decoded content.
func (s *State) apply(m procedure.Moment, payload any) error {
	s.followReport(m, payload)
	s.followPlacement(m, payload)
	steps := purchases.TenderSteps{Invites: Start, Changes: Change.Name, Opens: Open, Ends: Again.Name}
	s.Tenders = steps.Apply(s.Tenders, m, payload)
	s.currentRound().Tenders = len(s.Tenders)
	s.followDeposits(payload)

	made, isCorrection := m.AsCorrected()
	// Only a correction of the bidders can unseal the offers of a failed tender.
	if made.GoesBack && slices.Contains(made.Fields, "bidders") {
		return cmp.Or(s.countOffers(Open, m), s.resumeTender(m))
	}
	if made.GoesBack {
		return s.resumeTender(m)
	}

	changesDocuments := func(field string) bool { return field == "change" || slices.Contains(openTerms, field) }
	if isCorrection && s.IsStageOpen(Change.Name) && slices.ContainsFunc(made.Fields, changesDocuments) {
		s.Amended = calendar.DateOf(m.At)
	}

	switch p := payload.(type) {
	case procedure.Entered:
		s.enterStage(calendar.DateOf(m.At), p.Stage)
	case procedure.Left:
		s.leaveStage(s.withReportedDay(p.Stage, m), p)
		if p.Stage == Open && p.Answer == procedure.Submit {
			return s.countOffers(Open, m)
		}
	case procedure.Opened:
		s.Candidate = cmp.Or(candidateOf(p), s.Candidate)
		s.Paid = max(s.Paid, servedPartOf(p)-1) // a cancelled part may have had no payment stage
	case procedure.Answered:
		return s.addAnswer(s.Answers[len(s.Answers)-1])
	case procedure.Posted:
		return s.addNotice(s.Notices[len(s.Notices)-1])
	case procedure.Waiting:
		if p.What == procedure.WaitRemedy && m.Type == procedure.WaitOpened {
			s.isHeld = true
			s.heldSince, s.releasedOn = calendar.DateOf(m.At), calendar.Date{}
		} else if p.What == procedure.WaitRemedy {
			s.isHeld = false
			until := cmp.Or(s.releasedOn, calendar.DateOf(m.At))
			s.Holds = append(s.Holds, purchases.Hold{From: s.heldSince, Until: until})
		}
	case procedure.Clocked:
		if p.Clock == SigningClock && len(s.Results) > 0 {
			s.Results[len(s.Results)-1].SignBy = p.Deadline.Day
		}
	case procedure.Child:
		if p.Outcome != nil && p.Outcome.Asks != procedure.NoAnswer {
			s.Setback = RemedyUpheld
		}
		if p.Outcome != nil && p.Holds {
			s.releasedOn = calendar.Later(s.releasedOn, cmp.Or(p.Outcome.DecidedOn, calendar.DateOf(m.At)))
			if !p.HeldFrom.IsZero() && p.HeldFrom.Before(s.heldSince) {
				s.heldSince = p.HeldFrom
			}
		}
	case procedure.Phased:
		s.Serving = s.Serving || p.State == procedure.Executing
	case procedure.Closed:
		s.endFinals()
	}

	return nil
}

// enterStage updates the state for an entered stage. Entering the award again voids the result in force.
func (s *State) enterStage(day calendar.Date, stage string) {
	delete(s.Days, stage)
	s.updateSignable(day, stage)
	switch stage {
	case Decided:
		s.endFinals()
		s.voidResult(day, remedyUpheld)
	case Again.Name:
		s.endFinals()
	case Payment.Name:
		s.Paying = true
	case Funding.Name, Counsel.Name:
		s.dropUnpublishedInvitation()
	}
}

// dropUnpublishedInvitation forgets an answer to the invitation that has led to new reviews instead of a
// notice: see Lapse.
func (s *State) dropUnpublishedInvitation() {
	if s.isInviting {
		s.isInviting, s.Tenders = false, s.Tenders[:len(s.Tenders)-1]
		s.currentRound().Tenders = len(s.Tenders)
		delete(s.Days, Start)
	}
}

// resumeTender applies a correction that sends the case back to the award. It voids the tender's results, and its
// cancellation if it had failed.
func (s *State) resumeTender(m procedure.Moment) error {
	f, err := Parse(m.Form)
	if err != nil {
		return err
	}

	rule, pack, err := loadRule(s.Pinned)
	if err != nil {
		return err
	}
	if s.currentRound().Invitation == nil && len(s.Rounds) > 1 {
		s.Rounds = s.Rounds[:len(s.Rounds)-1]
		s.currentRound().Ended = calendar.Date{}
	}

	day := calendar.DateOf(m.At)
	s.voidResult(day, recordCorrected)
	for i := range s.Results {
		s.Results[i].retracted = s.Results[i].retracted || s.Results[i].Round == len(s.Rounds)
	}

	for i := range s.Publications {
		p := &s.Publications[i]
		if p.Round != len(s.Rounds) {
			continue
		}
		p.Result.retracted = true
		s.ScoringPublished = s.ScoringPublished || p.Stated.Scoring
		if p.What == NoticeVoid {
			p.Void = cmp.Or(p.Void, Voiding{day, recordCorrected})
		}
	}

	s.Setback = TooFewValid
	if f.checkEnoughSuppliers(rule, pack, f.countQualified()) != nil {
		s.Setback = TooFewQualified
	}
	return nil
}

// updateSignable sets SignableFrom at the first signing stage, and clears it when the case returns to the
// award or a new round.
func (s *State) updateSignable(day calendar.Date, stage string) {
	switch stage {
	case Decided, Again.Name:
		s.SignableFrom = calendar.Date{}
	case Signed:
		s.SignableFrom = cmp.Or(s.SignableFrom, day)
	}
}

// leaveStage records the day and the effects of a stage that has ended. A supplier's refusal to sign voids the result.
func (s *State) leaveStage(m procedure.Moment, left procedure.Left) {
	day := calendar.DateOf(m.At)
	s.updateSignable(day, left.Stage)
	switch left.Answer {
	case procedure.NoAnswer:
		return
	case Declined:
		s.Setback = NoCandidateLeft
		s.voidResult(day, winnerDeclined)
		return
	case Next:
		s.Setback = NoCandidateLeft
	case Anew:
		s.Setback = BuyerRestarts
	case Hold:
		s.Setback = ObjectionUpheld
	}

	s.Days[left.Stage] = day
	switch left.Stage {
	case Open:
		s.currentRound().Opening, s.Setback = &m, TooFewQualified
	case Reported:
		s.currentRound().Evaluation, s.Setback = &m, TooFewValid
	case Losers.Name:
		if winner := s.Result().Winner; s.Refund.Day.IsZero() && winner != nil {
			s.Refund.Winner = winner.Supplier
		}
		s.Refund.Day = cmp.Or(s.Refund.Day, day)
	case Signed:
		s.Contracted = true
		s.Signings = append(s.Signings, Signing{
			Moment:       m,
			Round:        len(s.Rounds),
			Result:       s.Result(),
			StaleAwardee: s.StaleAwardee,
		})
	case Acceptance.Name:
		s.Checked = m.At
	case Payment.Name:
		s.Paid++
		s.Checked, s.Paying = time.Time{}, false
	}
}

// addAnswer updates the state with an answer given at the stage Invitation, Count, Notice, Opinion or FinalCall.
func (s *State) addAnswer(a procedure.TaskAnswer) error {
	switch {
	case a.Stage == Invitation.Name && a.Answer == procedure.Publish:
		s.isInviting, s.OnPaper = true, nil
		return s.countOffers(a.Stage, a.Moment)
	case a.Stage == Count.Name && a.Amends != nil && a.Answer == procedure.Submit:
		return s.countOffers(a.Stage, a.Moment)
	case a.Stage == Notice.Name:
		s.StaleAwardee = a.Amends == nil
	case a.Stage == Opinion.Name && purchases.IsRating(a.Answer):
		s.Opinions[s.Paid+1] = append(s.Opinions[s.Paid+1],
			purchases.OpinionOf(a, purchases.WasAskedForPublication(s.History, a)))
	case a.Stage == FinalCall.Name && a.Amends != nil && a.Answer == procedure.Submit && len(s.Tenders) > 0:
		f, err := Parse(a.Form)
		if err != nil {
			return err
		}
		t := &s.Tenders[len(s.Tenders)-1]
		if f.FinalRound > len(t.Finals) || len(t.Finals) == 0 {
			t.Finals = append(t.Finals, purchases.FinalRound{From: a.At})
		}
		last := &t.Finals[len(t.Finals)-1]
		last.Until = f.finalUntil()
		last.Changed = a.At
		last.Note = a.Note
		last.Bidders = f.finalBidders()
	}
	return nil
}

// endFinals marks all calls for final prices in the last round of offers as ended.
func (s *State) endFinals() {
	if len(s.Tenders) == 0 {
		return
	}
	finals := s.Tenders[len(s.Tenders)-1].Finals
	for i := range finals {
		finals[i].Ended = true
	}
}

// addNotice appends a notice to Publications, and applies what it states: an invitation, a result, a contract
// or a round's end.
func (s *State) addNotice(n procedure.PostedNotice) error {
	facts, err := procedure.NoticeFacts[noticeformat.NoticeFacts](n.Event)
	if err != nil {
		return err
	}

	former := facts == nil
	if former {
		facts = formerFacts(n)
	}

	if earlier := s.realDayOf(n.What); earlier != nil {
		n.At = earlier.Time()
	}

	p := Publication{PostedNotice: n, Stated: *facts, Round: len(s.Rounds)}
	switch day, place := calendar.DateOf(n.At), awardedPlace(n.What); {
	case n.What == NoticeIntent:
		s.Days[Intent] = day
	case n.What == NoticeStart:
		s.Amended = calendar.Date{}
		s.currentRound().Invitation = &n
		s.Refund = Refund{}
		s.isInviting = false
		s.addVersion(&p, Invitation)
	case n.What == NoticeChange:
		s.Amended = day
		s.addVersion(&p, Change)
	case place > 0:
		s.voidResult(day, remedyUpheld)
		s.Results = append(s.Results, Announcement{
			Moment: n.Moment,
			Notice: n.Notice,
			Round:  p.Round,
			Place:  place,
			Winner: facts.Winner,
			former: former,
		})
		s.Announced, s.Contracted = day, false
		s.Refund.Replaced = !s.Refund.Day.IsZero()
		p.PublicFiles = s.publicFiles(*facts, Notice)
	case n.What == NoticeContract:
		if len(s.Signings) > 0 {
			s.Signings[len(s.Signings)-1].Published = true
		}
		p.PublicFiles = s.publicFiles(*facts, Contract)
	case n.What == NoticeVoid:
		s.endRound(day)
	}

	p.Result, p.Signed = s.Result(), s.Days[Signed]
	s.Publications = append(s.Publications, p)
	return nil
}

// addVersion adds p, an invitation or correction at stage, to the round's Versions. It sets s.ScoringPublished,
// s.Documents and p.Repeats.
func (s *State) addVersion(p *Publication, stage procedure.Stage) {
	round := s.currentRound()
	round.Versions = append(round.Versions, p.PostedNotice)
	s.ScoringPublished = s.ScoringPublished || p.Stated.Scoring
	s.Documents = calendar.DateOf(p.At)
	answer, _ := s.LastAnswer(stage.Name)
	p.Repeats = IsRepeated(answer.Command, s.Pinned.Parent)
}

// publicFiles returns the attachments of the last answer to a stage, if its notice makes them public.
func (s *State) publicFiles(facts noticeformat.NoticeFacts, stage procedure.Stage) []string {
	if !facts.Files {
		return nil
	}
	answer, _ := s.LastAnswer(stage.Name)
	return answer.Files
}

// endRound voids the result in force and, if the current round has an invitation, ends that round on day and
// begins a new one.
func (s *State) endRound(day calendar.Date) {
	s.voidResult(day, roundEnded)
	s.Candidate, s.ScoringPublished = 0, false
	s.Announced, s.Contracted = calendar.Date{}, false
	if s.currentRound().Invitation != nil {
		s.currentRound().Ended = day
		s.Rounds = append(s.Rounds, Round{Tenders: len(s.Tenders)})
	}
}

// voidResult marks all results, signings and their notices as void on day for cause. Those that are already void
// keep their cause.
func (s *State) voidResult(day calendar.Date, cause string) {
	mark := func(v *Voiding) { *v = cmp.Or(*v, Voiding{day, cause}) }
	for i := range s.Results {
		mark(&s.Results[i].Void)
	}
	for i := range s.Signings {
		mark(&s.Signings[i].Void)
	}
	for i, p := range s.Publications {
		if awardedPlace(p.What) > 0 || p.What == NoticeContract {
			mark(&s.Publications[i].Void)
		}
	}
}
