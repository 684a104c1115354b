package polls

import (
	"context"
	"math"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file serves the spot check, in which the witness of the count asks some web voters whether they voted. The
// organiser does not learn who was drawn, so that he cannot speak to them first.

// witnessStage is the stage in which the witness confirms the count.
const witnessStage = "witness"

// SpotCheckView is the spot check of a poll as the caller may see it.
type SpotCheckView struct {
	ballot.WebFigures
	Counts    ballot.CallCounts `json:"counts"`
	Calls     []CallView        `json:"calls" doc:"the calls to the voters who were drawn; empty unless the caller is the witness or an auditor"`
	MayRecord bool              `json:"may_record"`
	Barred    string            `json:"barred,omitempty" doc:"the reason why the caller, although a witness, may not ask the voters"`
}

// CallView is a drawn voter with what the witness needs to reach him.
type CallView struct {
	ballot.Call
	Address string   `json:"address"`
	Names   []string `json:"names"`
	Contact string   `json:"contact,omitempty"`
}

// CallInput is what a drawn voter told the witness.
type CallInput struct {
	Voter  string            `json:"voter" minLength:"1" maxLength:"20"`
	Answer ballot.CallAnswer `json:"answer" enum:"voted,denied,unreached"`
}

var (
	errNotWitness = procedure.Errorf(procedure.Forbidden, "poll.forbidden", "网上票抽查须由监票人办理。")
	errHadCodes   = procedure.Errorf(procedure.Forbidden, "poll.had_codes",
		"您曾打印本次表决的投票码，不得办理抽查。请回避，或交其他监票人办理。")
	errWasClerk = procedure.Errorf(procedure.Forbidden, "poll.was_clerk",
		"您曾担任本次表决的经办人，不得办理抽查。请回避，或交其他监票人办理。")
)

// SpotCheck returns the figures about a poll's web ballots and, to the witness and auditors, the drawn voters. It
// records the access in the audit log.
func (h *Handlers) SpotCheck(ctx context.Context, in *PollPath) (*rest.Reply[SpotCheckView], error) {
	m, err := h.loadForChoiceAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	check := m.poll.SpotCheck
	if check == nil {
		return nil, procedure.Conflictf(ballot.CodeCall, "本次表决尚未开票，或不设网上票抽查。")
	}
	if err := h.Readings.Read(ctx, m.kase); err != nil {
		return nil, err
	}

	_, err = h.findAsker(ctx, m)
	refusal := procedure.AsError(err)
	if err != nil && refusal == nil {
		return nil, err
	}

	view := SpotCheckView{
		WebFigures: check.WebFigures,
		Counts:     check.CountCalls(),
		MayRecord:  refusal == nil && m.poll.State == ballot.Counted,
	}
	if refusal == errHadCodes || refusal == errWasClerk {
		view.Barred = refusal.Message
	}
	isAuditor := !m.canEnter // nobody else reads the roll without entering ballots
	if refusal != nil && !isAuditor {
		return rest.Answer(view), nil
	}

	for _, call := range check.Calls {
		v, err := h.Store.Voter(ctx, in.Number, call.Voter)
		if err != nil {
			return nil, err
		}
		view.Calls = append(view.Calls, CallView{Call: call, Address: v.Address, Names: v.Names, Contact: v.Contact})
	}

	return rest.Answer(view), nil
}

// RecordCall records what a drawn voter told the witness, and tells the street of a denial. It is idempotent.
func (h *Handlers) RecordCall(ctx context.Context, in *rest.CaseBody[CallInput]) (*rest.Done, error) {
	m, err := h.loadForBallotEntry(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	asker, err := h.findAsker(ctx, m)
	if err != nil {
		return nil, err
	}

	err = h.Store.RecordCall(record.ActingAs(ctx, m.actor), in.Number, ballot.Call{
		Voter:  in.Body.Voter,
		Answer: in.Body.Answer,
		Name:   asker.Title(),
		At:     h.Clock.Now(),
	})
	if err != nil || in.Body.Answer != ballot.CallDenied {
		return &rest.Done{}, err
	}
	return &rest.Done{}, h.reportDenial(ctx, m.kase, asker)
}

// findAsker returns the caller as the one who asks the drawn voters. He must be the unit's witness, or hold the
// witness's task in another post that may read the roll, as the street does after a recusal. It refuses whoever has
// printed a code or been a clerk of the vote.
func (h *Handlers) findAsker(ctx context.Context, m loadedPoll) (procedure.Actor, error) {
	witnesses := []procedure.Role{procedure.Witness}
	actor, isWitness := access.FindVoteActor(m.who.Seats(m.kase.Kind), witnesses, m.poll.Unit, m.who.Units())
	if !isWitness && m.entersByPost {
		desk, err := h.Cases.Desk(ctx, m.poll.Number)
		if err != nil {
			return actor, err
		}
		actor = m.actor
		isWitness = slices.ContainsFunc(desk.Tasks, func(t cases.OpenTask) bool {
			return t.Mine && t.Stage == witnessStage
		})
	}
	if !isWitness {
		return actor, errNotWitness
	}

	hasPrinted, err := h.Store.HasPrintedCodes(ctx, m.poll.Number, actor.User)
	if hasPrinted {
		return actor, errHadCodes
	}
	if err != nil {
		return actor, err
	}

	wasClerk, err := h.wasClerk(ctx, m.kase)
	if wasClerk {
		return actor, errWasClerk
	}
	return actor, err
}

// warnOfSpotCheck tells the witness of the drawn voters whom he has not tried to ask, and of those who denied.
func warnOfSpotCheck(p ballot.Poll, stage string, b *hook.Brief) {
	if stage != witnessStage || p.SpotCheck == nil {
		return
	}

	left := slicex.Count(p.SpotCheck.Calls, func(c ballot.Call) bool { return c.Answer == "" })
	if left > 0 {
		b.Findings.Warn("poll.calls", "",
			"网上票抽查尚有 %d 人未回访。请先回访并登记，回访人数随结果公布。", left)
	}
	if denied := p.SpotCheck.CountCalls().Denied; denied > 0 {
		b.Findings.Warn("poll.denied", "",
			"有 %d 名网上投票人否认曾投票，已记为成立的异议。初步统计结果将写明此事，结果是否有效由街道决定。", denied)
	}
}

// addSample tells the street how many web voters were drawn and asked, so that it can weigh their denials.
func addSample(p ballot.Poll, b *hook.Brief) {
	if p.SpotCheck == nil || len(p.SpotCheck.Calls) == 0 {
		return
	}

	counts := p.SpotCheck.CountCalls()
	level := procedure.Fine
	if counts.Denied > 0 || counts.Asked == 0 {
		level = procedure.Warn
	}
	b.Findings.Add(level, "poll.sample", "", "计入的网上票共 %d 张。%s。", p.SpotCheck.Web, counts.Text())
}

// addPrinters tells the street who has held the voting codes, if a voter denies a ballot that was cast with his.
func (h *Handlers) addPrinters(ctx context.Context, p ballot.Poll, b *hook.Brief) error {
	if p.SpotCheck == nil || p.SpotCheck.CountCalls().Denied == 0 {
		return nil
	}

	runs, err := h.Store.LetterRuns(ctx, p.Number, math.MaxInt32)
	if err != nil {
		return err
	}

	var names []string
	for _, run := range slices.Backward(runs) {
		names = record.AppendOnce(names, run.Name)
	}
	if len(names) > 0 {
		b.Findings.Warn("poll.printers", "",
			"载有投票码的通知信由%s打印，打印记录见表决看板的「总览」。", strings.Join(names, "、"))
	}
	return nil
}
