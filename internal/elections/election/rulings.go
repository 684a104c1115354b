package election

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A ruling is an authority's decision about an election: on a complaint, on declaring it void, or on postponing it.
// Each is a separate case (see package ruling). This file finds the rulings that affect an election.

// Recount is the answer with which the street (the subdistrict office) has the last ballot counted again, after the
// decision on a complaint has ordered that.
const Recount = elections.Recount

// Annul is what a ruling asks of an election that it has declared wholly void (procedure.Outcome.Asks).
const Annul procedure.Answer = "annul"

// VoidState is the final state of an election that is declared void while it runs.
const VoidState = procedure.Rejected

// LateFigure is the key of the setting that forbids an election day after the end of the committee's term, unless a
// postponement was approved.
const LateFigure = "late_election"

// RulingsOn returns the pending or decided complaints and annulments about the election or by-election with
// this case number.
func RulingsOn(ctx context.Context, cases elections.RuledCases, number string) (elections.Rulings, error) {
	filed, err := cases.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	all, err := cases.RulingsIn(ctx, elections.CommunityOf(filed.Form))
	return all.About(number), err
}

// describeDisputes returns, for the street's Review stage, a text that lists the rulings on the result and the void
// boxes that may have decided it. It returns "" for other stages.
func (i Shared) describeDisputes(ctx context.Context, number, stage, _ string) (string, error) {
	if stage != Review.Name {
		return "", nil
	}
	rulings, err := RulingsOn(ctx, i, number)
	if err != nil {
		return "", err
	}
	s, err := procedure.ReadState(ctx, i, number, Fold)
	said := s.describeDecisiveBoxes()
	for _, r := range rulings {
		said = append(said, strings.TrimSuffix(r.Text, "。")+"（"+r.Case+"）")
	}
	return strings.Join(said, "；"), err
}

// describeDecisiveBoxes returns a sentence for each ballot whose void boxes may have changed its latest result.
func (s State) describeDecisiveBoxes() (said []string) {
	for _, c := range s.Standing() {
		if c.Tally != nil && c.Tally.Voided != "" && c.Tally.Voided != elections.VoidHarmless {
			said = append(said, fmt.Sprintf("第 %d 次投票有票箱作废，%s", c.Ballot, c.Tally.Voided.Text()))
		}
	}
	return said
}

// listRefusedReviewAnswers returns the answers that the Review stage refuses now, with the reasons. Agree is refused
// while an ordered recount is outstanding. Recount is refused if no ordered recount is outstanding, or if a ruling has
// voided part of the result.
func (i Shared) listRefusedReviewAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Review.Name {
		return nil, nil
	}

	rulings, err := RulingsOn(ctx, i, number)
	if err != nil {
		return nil, err
	}

	why := "计票单录入有误的，请在计票页点击「更正计票单」。收到书面申诉的，请发起「选举结果申诉」。"
	for _, r := range rulings {
		if r.Recount.IsZero() {
			continue
		}

		s, err := procedure.ReadState(ctx, i, number, Fold)
		if err != nil {
			return nil, err
		}

		if ballot := s.OrderedBallot(r); !s.wasRecounted(ballot, r.Recount) {
			refused := map[procedure.Answer]*procedure.Error{
				procedure.Agree: procedure.Errorf(procedure.Conflict, "election.recount_ordered",
					"申诉 %s 的处理机关要求重新清点第 %d 次投票。请先在计票页点击「更正计票单」，或在申诉办件中登记清点的结果，再备案。",
					r.Case, ballot),
			}
			if ballot != s.LastCount().Ballot {
				refused[Recount] = refused[procedure.Agree]
			}
			if void := annulmentNumber(rulings); void != "" {
				refused[Recount] = procedure.Errorf(procedure.Conflict, codeAnnulled,
					"%s 已认定部分当选无效，缺额由重新选举补足，本办件不再重新计票。请当众清点，并将结果登记在申诉 %s 中。",
					void, r.Case)
			}
			return refused, nil
		}

		why = "申诉 " + r.Case + " 要求的重新清点已完成，可以备案。请在申诉办件中登记清点的结果。"
	}

	return map[procedure.Answer]*procedure.Error{
		Recount: procedure.Errorf(procedure.Conflict, "election.no_recount", "%s", why),
	}, nil
}

// wasRecounted reports whether a witness has confirmed a new count of a ballot since a time. A result that was only
// computed again does not count.
func (s State) wasRecounted(ballot int, since time.Time) bool {
	counted := false
	for i, c := range s.Counts {
		isWitnessed := func(e procedure.StageExit) bool {
			return e.Stage == Witnessing.Name && e.Index > s.Counts[i-1].Index && e.Index < c.Index
		}
		if c.Ballot == ballot && counted && !c.At.Before(since) && slices.ContainsFunc(s.Exits, isWitnessed) {
			return true
		}
		counted = counted || c.Ballot == ballot
	}
	return false
}

const codeAnnulled = "election.annulled"

// annulmentNumber returns the case number of the first ruling that has declared an election wholly or
// partly void, or "".
func annulmentNumber(rulings elections.Rulings) string {
	return slicex.First(rulings, func(r elections.Ruling) bool { return r.Scope != "" }).Case
}

// checkAnnulledSeats blocks withdrawing or barring a winner whom a ruling has unseated, because a repeated election
// fills that seat. It also blocks a late reinstatement after such a ruling.
func (ch *checker) checkAnnulledSeats(ctx context.Context, r Records, h *history) error {
	field, names := "withdrawn", except(ch.form.Withdrawn, h.withdrawn)
	if ch.stage == Bar.Name {
		field, names = "barred", except(ch.form.Barred, h.recorded.Barred)
	}

	rulings, err := RulingsOn(ctx, r, ch.number)
	for _, name := range names {
		if rulings.Unseats(name) {
			ch.Block(codeAnnulled, field,
				"%s的当选已认定无效，缺额由重新选举补足，无需在此登记。如其同时为重新选举的候选人，请在重新选举的办件中办理",
				name)
		}
	}

	if void := annulmentNumber(rulings); void != "" && ch.stage == LateLeave.Name && len(ch.form.Reinstated) > 0 {
		ch.Block(codeAnnulled, "reinstated",
			"%s 已按当前结果认定部分当选无效，登记无法撤销。对结果有异议的，请发起「选举结果申诉」", void)
	}
	return err
}

// checkWithinTerm blocks moving the election day past the end of the current committee's term, because only the
// district government may postpone a regular election (Sichuan's election rules, art. 6). It only warns unless
// LateFigure is 1. It skips by-elections and repeated elections.
func (ch *checker) checkWithinTerm(ctx context.Context, r Records, _ *history) error {
	if ch.form.Partial || ch.form.Repeats != "" {
		return nil
	}

	ends, err := r.TermEnds(ctx, ch.form.Community)
	if err != nil || ends.IsZero() || !ch.form.Day.After(ends) {
		return err
	}
	filed, err := r.Filed(ctx, ch.number)
	if err != nil || filed == nil {
		return err
	}

	before, err := Parse(filed.Form)
	if err != nil || !ch.form.Day.After(before.Day) {
		return err
	}
	report := ch.Warn
	if ch.figures[LateFigure] == 1 {
		report = ch.Block
	}

	report("election.after_term", "day",
		"现任居民委员会的任期至%s届满，选举日晚于该日即属于延期换届，须先由街道发起「换届延期」，经区政府批准（%s）。届满日期有误的，请在「各社区任期」中更正",
		ends.Long(), ch.sources.Citation(LateFigure))
	return nil
}
