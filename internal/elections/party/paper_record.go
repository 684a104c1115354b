package party

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity/strokes"
)

// Hooks returns the functions with which the elections module reads the records of Party elections.
func Hooks(r elections.Reads) elections.Hooks {
	return elections.Hooks{
		PartyRecord: buildRecord,
		PartyResult: func(ctx context.Context, community string) (*elections.PartyRecord, error) {
			return FindLastApproved(ctx, r, community)
		},
	}
}

// buildRecord returns the data for the election's documents.
func buildRecord(raw []byte, events []procedure.Event) (record elections.PartyRecord, err error) {
	form, err := Parse(raw)
	if err != nil {
		return record, err
	}

	s, err := Fold(events)
	if err != nil {
		return record, err
	}
	figures := s.Pinned.Figures

	record = elections.PartyRecord{
		Community:    form.electingCommunity(s.Pinned.Initiator.Unit),
		Organisation: strings.TrimSpace(form.Organisation),
		Term:         form.Term,
		Seats:        form.Seats,
		Candidates:   form.standing(),
		Superior:     s.DecidingUnit(Approve.Name, procedure.Agree),
		Approved:     s.Fact(Approve.Name, procedure.Agree, "街道党工委批准候选人后"),
		Elected:      elections.Fact{WaitsFor: "党员大会选出委员后"},
	}
	if err := form.addCorrespondence(&record, s); err != nil {
		return record, err
	}

	t := form.countVotes(figures, form.Due)
	if s.IsUnfinished(Runoff.Name) {
		record.RunoffDue.At = s.LastPassed(Base.Name)
		record.Runoff = rules.Contest{
			Office:     rules.PartyMember,
			Seats:      form.Seats - int64(len(t.elected)+len(t.confirm)),
			Candidates: strokes.Sorted(t.tied),
		}
	}

	counting := []string{Assembly.Name, Recheck.Name, Base.Name, Runoff.Name, Refill.Name, RunoffRecheck.Name}
	if s.IsAnyUnfinished(counting...) || (!s.HasEntered(Session.Name) && !s.HasEntered(Approval.Name)) {
		return record, nil
	}
	record.Elected = elections.Fact{At: s.LastPassed(Assembly.Name, Base.Name, Runoff.Name, Refill.Name, Session.Name)}
	record.Meetings = form.meetings()
	record.Members = form.electedMembers(figures, s.Ruling)
	record.Explanation = form.Explanation

	record.Unseated = form.describeUnseated(s)
	for _, m := range []Meeting{form.Meeting, form.refillMeeting(nil).Meeting} {
		if int64(len(record.Members)+len(record.Unseated)) < form.Seats && m.hasConsentToFewer() {
			record.Fewer = m.Fewer
		}
	}

	switch doubtful := strings.Join(slices.Concat(t.confirm, t.tied), "、"); {
	case doubtful == "":
	case s.Ruling == procedure.Agree:
		record.Ruling = doubtful + "的赞成票超过实到会人数的一半、未超过应到会人数的一半，经街道党工委认定当选。"
	case s.Ruling == procedure.Object:
		record.Ruling = doubtful + "的赞成票超过实到会人数的一半、未超过应到会人数的一半，经街道党工委认定未当选。"
	}

	// While the stage Session is open, the form may name a secretary whom the street has not approved.
	if !s.IsUnfinished(Session.Name) {
		record.Secretary = listedSpelling(record.Members, form.Secretary)
		record.Deputies = slicex.Map(form.Deputies, func(name string) string {
			return listedSpelling(record.Members, name)
		})
	}

	return record, nil
}

// addCorrespondence adds to r what the organisation has requested, and what the street has replied.
func (f Form) addCorrespondence(r *elections.PartyRecord, s State) error {
	r.Day = f.Day
	r.Requested = elections.Fact{At: s.Started}
	r.HandoverDays = s.Pinned.Figures["handover"]
	if s.HasEntered(Request.Name) {
		r.Requested = s.Fact(Request.Name, procedure.Submit, "书记请示后")
	}

	r.Reply = s.findReply(Reply, "街道党工委批复后", procedure.Agree, procedure.Object)
	r.Result = s.findReply(Approval, "街道党工委批准选举结果后", procedure.Agree)
	r.Profiles, r.Listed = f.describeCandidates(), elections.Fact{At: s.LastPassed(Request.Name, Recommend.Name)}
	if len(f.People) == 0 || s.IsUnfinished(Recommend.Name) {
		r.Listed = elections.Fact{WaitsFor: "书记提出人选后"}
	}
	if s.IsAnyUnfinished(Recommend.Name, Vetting.Name) { // candidates have dropped out, and others are being found
		r.Approved = elections.Fact{WaitsFor: "街道党工委批准候选人后"}
	}

	// the meeting may have been moved since
	if replied, found := s.LastAnswer(Reply.Name); found && replied.Form != nil && replied.Answer != Amend {
		then, err := Parse(replied.Form)
		if err != nil {
			return err
		}
		r.Day = then.Day
	}

	r.Displayed = r.Candidates
	if approved, _ := s.LastAnswer(Approve.Name); r.Approved.Known() && approved.Form != nil {
		then, err := Parse(approved.Form)
		r.Displayed, r.Approval = then.standing(), s.LastOpinion(Approve)
		return err
	}

	return nil
}

// findReply returns the street's decision in a stage if it is one of the answers, and otherwise what it waits for.
func (s State) findReply(stage procedure.Stage, waitsFor string, answers ...procedure.Answer) elections.PartyReply {
	for _, answer := range answers {
		if fact := s.Fact(stage.Name, answer, ""); fact.Known() {
			return elections.PartyReply{Fact: fact, Agreed: answer == procedure.Agree, Opinion: s.LastOpinion(stage)}
		}
	}
	return elections.PartyReply{Fact: elections.Fact{WaitsFor: waitsFor}}
}

// meetings returns the members' meeting with its rounds of voting, followed by the later meeting if one was held.
func (f Form) meetings() []elections.PartyMeeting {
	round := func(title string, votes []Vote) []elections.PartyRound {
		if len(votes) == 0 {
			return nil
		}
		return []elections.PartyRound{{Title: title, Votes: f.countSheet(votes).Offices[0].Votes}}
	}

	first := elections.PartyMeeting{
		Held:     f.Held,
		Due:      f.Due,
		Present:  f.Present,
		Issued:   f.Issued,
		Returned: f.Returned,
		Rounds:   slices.Concat(round("第一次投票", f.Votes), round("对缺额的再次投票", f.More)),
	}

	later := elections.PartyMeeting{
		Held:     f.RunoffHeld,
		Due:      f.Due,
		Present:  f.RunoffPresent,
		Issued:   f.RunoffIssued,
		Returned: f.RunoffReturned,
		Rounds:   slices.Concat(round("对缺额的再次投票", f.Refill), round("得票相同的再次投票", f.RefillAgain)),
	}

	if f.RunoffHeld.IsZero() || len(f.Refill) > 0 || f.RefillFewer > 0 {
		first.Rounds = append(first.Rounds, round("得票相同的再次投票", f.Again)...)
	} else { // the form keeps all votes among equals in one list, whichever meeting held them
		later.Rounds = round("得票相同的再次投票（历次）", f.Again)
	}

	if f.RunoffHeld.IsZero() {
		return []elections.PartyMeeting{first}
	}
	return []elections.PartyMeeting{first, later}
}
