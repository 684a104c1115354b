package corrections

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// These tests follow promise 25 and docs/corrections.md. Sun has typed 2,000 元 instead of 3,000 元.

// newCorrector returns a workplace whose intake refuses more than 10,000 元, and in which sun has a superior.
func newCorrector() *workplace {
	w := newWorkplace()
	w.Grant.Amounts = []string{"amount"}
	w.Appoint("qian", "bureau", procedure.DepartmentHead)

	amountOf := func(form []byte) (int, error) {
		var fields struct{ Amount int }
		err := json.Unmarshal(form, &fields)
		return fields.Amount, err
	}

	w.SetIntake(func(intake *hook.Intake) {
		intake.Corrections.Clerical = []string{"phone"}
		intake.Check = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time) (hook.Check, error) {
			amount, err := amountOf(form)
			var found procedure.Findings
			if amount > 10_000_00 {
				found.Block("grant.too_much", "amount", "补助至多一万元")
			}
			return hook.Check{Findings: found}, err
		}
		intake.File = func(_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
		) (procedure.Filing, string, error) {
			amount, err := amountOf(form)
			return procedure.Filing{Facts: form}, "补助 " + strconv.Itoa(amount/100) + " 元", err
		}
	})

	return w
}

func bureauHead() procedure.Holder {
	return procedure.Holder{Unit: "bureau", Role: procedure.DepartmentHead}
}

func correctionOf(values string) CorrectionRequest {
	return CorrectionRequest{Values: json.RawMessage(values), Reason: "填错了"}
}

func rightAmount() CorrectionRequest { return correctionOf(`{"amount":300000}`) }

// correct sends a correction, and returns the command that is stored for it.
func (w *workplace) correct(t *testing.T, user string, request CorrectionRequest) (record.Command, error) {
	t.Helper()
	_, err := w.service.Correct(w.As(t, user), idempotency.Call{User: user, Key: "key"}, casestest.GrantNumber, request)
	return w.Stored["key"], err
}

// follows declares what follows from a correction of the amount.
func (w *workplace) follows(consequence procedure.Consequence, section ...string) {
	consequence.Fields = []string{"amount"}
	w.SetIntake(func(intake *hook.Intake) {
		intake.Corrections.Consequences = []procedure.Consequence{consequence}
		intake.Corrections.Sections = [][]string{section}
	})
}

func reviewed(w *workplace) { w.Agreed(w.Review(), "li") }

func decided(w *workplace) {
	reviewed(w)
	w.Agreed(w.Open("decide", casestest.StreetHead()), "zhao")
}

func confirmersOf(command record.Command) []procedure.Holder {
	return slicex.Map(command.Correction.Confirmers, func(c procedure.Confirmer) procedure.Holder {
		return c.Holder
	})
}

func TestWhoConfirmsTheCorrectionOfAnAmount(t *testing.T) {
	t.Parallel()
	office := casestest.StreetOffice()
	head := casestest.StreetHead()
	superior := bureauHead()
	dueIn := func(w *workplace, left time.Duration) {
		w.Deadlines = []record.Deadline{{Deadline: calendar.Deadline{Due: w.Now.Add(left)}}}
		w.Effects.Moved = []string{"审核"}
	}

	for _, test := range []struct {
		name   string
		change func(*workplace)
		want   []procedure.Holder
	}{
		{name: "nobody confirms while nobody has relied on it", change: func(*workplace) {}, want: nil},
		{name: "the post that has approved it confirms", change: reviewed, want: []procedure.Holder{office}},
		{name: "of two approvers the last one confirms", change: decided, want: []procedure.Holder{head}},
		{
			name: "so does a post that had to check it",
			change: func(w *workplace) {
				w.Stage("review").Reviews = []string{"amount"}
				decided(w)
			},
			want: []procedure.Holder{office, head},
		},
		{
			name: "the head confirms for those who signed jointly with him",
			change: func(w *workplace) {
				ofHead := w.Cosign()
				reviewed(w)
				w.Agreed(ofHead, "zhao")
			},
			want: []procedure.Holder{head},
		},
		{
			name: "in a completed case the superior confirms beside the last approver",
			change: func(w *workplace) {
				decided(w)
				w.Case.State = procedure.Completed
			},
			want: []procedure.Holder{head, superior},
		},
		{
			name: "the superior confirms if a post has relied on it without approving it",
			change: func(w *workplace) {
				w.Stage("review").Reviews = []string{"phone"}
				reviewed(w)
			},
			want: []procedure.Holder{superior},
		},
		{
			name: "a post that the procedure names confirms",
			change: func(w *workplace) {
				w.follows(procedure.Consequence{Confirmer: procedure.Seat{Role: head.Role}})
			},
			want: []procedure.Holder{head},
		},
		{
			name: "a post whose open task it removes confirms",
			change: func(w *workplace) {
				w.follows(procedure.Consequence{Rework: &procedure.Rework{}}, "review")
				w.Effects.Removed = []string{w.Review().ID}
			},
			want: []procedure.Holder{office},
		},
		{
			name: "the superior also confirms if it moves a deadline that has passed",
			change: func(w *workplace) {
				reviewed(w)
				dueIn(w, 0)
			},
			want: []procedure.Holder{office, superior},
		},
		{
			name:   "he does not a second before that deadline",
			change: func(w *workplace) { dueIn(w, time.Second) },
			want:   nil,
		},
		{
			name: "he does not if its clock has stopped",
			change: func(w *workplace) {
				dueIn(w, 0)
				w.Deadlines[0].Stopped = &w.Now
			},
			want: nil,
		},
		{
			name: "he does if its effects cannot be found",
			change: func(w *workplace) {
				w.follows(procedure.Consequence{Rework: &procedure.Rework{}}, "review")
				w.SimulationError = errors.New("the history cannot be replayed")
			},
			want: []procedure.Holder{superior},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newCorrector()
			test.change(w)

			command, err := w.correct(t, "sun", rightAmount())

			require.NoError(t, err)
			assert.ElementsMatch(t, test.want, confirmersOf(command))
			assert.Equal(t, len(test.want) == 0, command.Amended != nil, "the case changes at once")
			assert.True(t, command.Correction.Monetary, "a payment waits for it")
		})
	}
}

func TestACorrectionThatTakesEffectBringsTheNewFormTitleAndFacts(t *testing.T) {
	t.Parallel()
	const right = `{"amount":300000,"phone":"5550100"}`
	w := newCorrector()

	command, err := w.correct(t, "sun", rightAmount())

	require.NoError(t, err)
	assert.JSONEq(t, right, string(command.Fields))
	assert.JSONEq(t, right, string(command.Amended.Facts))
	assert.Equal(t, "补助 3000 元", command.Amended.Title)
	assert.Equal(t, []string{"amount"}, command.Correction.Fields)
	assert.Equal(t, w.Case.Seq, command.Correction.Base)
}

func TestAClericalSlipNeedsNoConfirmation(t *testing.T) {
	t.Parallel()
	w := newCorrector()
	w.Case.Title = "补助"
	decided(w)

	command, err := w.correct(t, "sun", correctionOf(`{"phone":"5550199"}`))

	require.NoError(t, err)
	assert.Empty(t, confirmersOf(command))
	assert.Empty(t, command.Correction.Copies)
	assert.False(t, command.Correction.Monetary)
	assert.Equal(t, w.Case.Title, command.Amended.Title)
}

func TestAnApproverWhoDoesNotConfirmGetsACopy(t *testing.T) {
	t.Parallel()
	w := newCorrector()
	decided(w)

	command, err := w.correct(t, "sun", rightAmount())

	require.NoError(t, err)
	require.Len(t, command.Correction.Copies, 1)
	assert.Equal(t, casestest.StreetOffice(), command.Correction.Copies[0].To)
}

func TestWhichCorrectionsAreRefused(t *testing.T) {
	t.Parallel()
	unchanged := func(*workplace) {}
	finalOnce := func(isReached bool) func(*workplace) {
		once := func(procedure.Progress) bool { return isReached }
		final := procedure.Final{Trigger: procedure.Trigger{Fields: []string{"amount"}, Once: once}}
		return func(w *workplace) {
			w.SetIntake(func(intake *hook.Intake) { intake.Corrections.Finals = []procedure.Final{final} })
		}
	}

	needsPaper := func(w *workplace) {
		w.follows(procedure.Consequence{Evidence: "批文"})
		w.Files = []record.Attachment{{ID: "paper", By: "sun"}}
	}

	withPaper := rightAmount()
	withPaper.Files = []string{"paper"}
	anotherWaits := func(w *workplace) { w.Case.Correction = &procedure.PendingCorrection{Seq: 1, By: w.Case.Filer()} }
	for _, test := range []struct {
		name    string
		user    string
		request CorrectionRequest
		change  func(*workplace)
		want    string
	}{
		{
			name:    "only the post that entered a value corrects it",
			user:    "li",
			request: rightAmount(),
			change:  unchanged,
			want:    "correction.not_yours",
		},
		{
			name:    "his head does not either",
			user:    "qian",
			request: rightAmount(),
			change:  unchanged,
			want:    "correction.not_yours",
		},
		{
			name:    "his successor does",
			user:    "wang",
			request: rightAmount(),
			change: func(w *workplace) {
				w.Appoint("wang", "bureau", procedure.DepartmentClerk)
			},
			want: casestest.Accepted,
		},
		{
			name:    "the same value is no correction",
			user:    "sun",
			request: correctionOf(`{"amount":200000}`),
			change:  unchanged,
			want:    "correction.unchanged",
		},
		{
			name:    "a value that the filing would refuse is refused",
			user:    "sun",
			request: correctionOf(`{"amount":1000001}`),
			change:  unchanged,
			want:    "case.blocked",
		},
		{
			name:    "a correction needs a reason",
			user:    "sun",
			request: CorrectionRequest{Values: rightAmount().Values},
			change:  unchanged,
			want:    "opinion.required",
		},
		{
			name:    "it passes before its point of no return",
			user:    "sun",
			request: rightAmount(),
			change:  finalOnce(false),
			want:    casestest.Accepted,
		},
		{
			name:    "it is refused afterwards",
			user:    "sun",
			request: rightAmount(),
			change:  finalOnce(true),
			want:    "correction.final",
		},
		{
			name:    "another field is still corrected then",
			user:    "sun",
			request: correctionOf(`{"phone":"5550199"}`),
			change:  finalOnce(true),
			want:    casestest.Accepted,
		},
		{
			name:    "it needs the paper that the procedure asks for",
			user:    "sun",
			request: rightAmount(),
			change:  needsPaper,
			want:    "attachment.required",
		},
		{
			name:    "it passes with that paper",
			user:    "sun",
			request: withPaper,
			change:  needsPaper,
			want:    casestest.Accepted,
		},
		{
			name:    "a case has one pending correction at most",
			user:    "sun",
			request: rightAmount(),
			change: func(w *workplace) {
				reviewed(w)
				anotherWaits(w)
			},
			want: "correction.pending",
		},
		{
			name:    "one that needs no confirmation passes meanwhile",
			user:    "sun",
			request: rightAmount(),
			change:  anotherWaits,
			want:    casestest.Accepted,
		},
		{
			name:    "only an election has ballots to count again",
			user:    "sun",
			request: CorrectionRequest{Ballot: 1},
			change:  unchanged,
			want:    "correction.ballot",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newCorrector()
			test.change(w)

			_, err := w.correct(t, test.user, test.request)

			assert.Equal(t, test.want, casestest.RefusalCode(t, err))
			assert.Equal(t, test.want == casestest.Accepted, len(w.Stored) > 0, "a refused correction stores nothing")
		})
	}
}

func TestACaseGoesBackOnlyWithinASection(t *testing.T) {
	t.Parallel()
	again := procedure.Consequence{Rework: &procedure.Rework{Stages: []string{"review"}}}
	deciding := func(section ...string) *workplace {
		w := newCorrector()
		reviewed(w)
		w.Open("decide", casestest.StreetHead())
		w.follows(again, section...)
		return w
	}

	t.Run("a stage of the open section is asked again, and does not confirm as well", func(t *testing.T) {
		command, err := deciding("review", "decide").correct(t, "sun", rightAmount())

		require.NoError(t, err)
		assert.Equal(t, again.Rework, command.Correction.Rework)
		assert.NotContains(t, confirmersOf(command), casestest.StreetOffice())
	})
	t.Run("a stage before the open section is not", func(t *testing.T) {
		_, err := deciding("decide").correct(t, "sun", rightAmount())

		assert.Equal(t, "correction.final", casestest.RefusalCode(t, err))
	})
	t.Run("a case that has left the section does not go back", func(t *testing.T) {
		_, err := deciding("review").correct(t, "sun", rightAmount())

		assert.Equal(t, "correction.final", casestest.RefusalCode(t, err))
	})
	t.Run("a closed case keeps its result, and notes that it might have been another", func(t *testing.T) {
		w := deciding("review", "decide")
		w.Case.State = procedure.Completed

		command, err := w.correct(t, "sun", rightAmount())

		require.NoError(t, err)
		assert.Nil(t, command.Correction.Rework)
		assert.True(t, command.Correction.AffectsResult)
	})
}

func TestWhoConfirmsTheCorrectionOfAnOpinion(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*workplace)
		want   []procedure.Holder
	}{
		{"nobody does while nobody has answered after it", reviewed, nil},
		{"the head does once he has decided on it", decided, []procedure.Holder{casestest.StreetHead()}},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newCorrector()
			c.change(w)
			opinion := RightOpinion{Task: w.Review().ID, Text: "情况基本属实"}

			command, err := w.correct(t, "li", CorrectionRequest{Opinions: []RightOpinion{opinion}, Reason: "漏了字"})

			require.NoError(t, err)
			assert.ElementsMatch(t, c.want, confirmersOf(command))
			assert.Equal(t, map[int64]string{w.Review().Seq: opinion.Text}, command.Opinions)
			assert.Empty(t, command.Correction.Fields)
		})
	}
}

func TestACorrectionStoresTheDoubtsThatItRaisesAndEnds(t *testing.T) {
	t.Parallel()
	correct := func(irregularAmount string) record.Command {
		w := newCorrector()
		w.doubted()
		w.SetIntake(func(intake *hook.Intake) {
			intake.Check = func(
				_ context.Context, form []byte, _ procedure.Filer, _ time.Time,
			) (hook.Check, error) {
				if strings.Contains(string(form), irregularAmount) {
					return hook.Check{Findings: begunEarly()}, nil
				}
				return hook.Check{}, nil
			}
		})

		command, err := w.correct(t, "sun", rightAmount())
		require.NoError(t, err)
		return command
	}

	raising := correct("300000")
	require.EqualValues(t, begunEarly(), raising.Warnings)
	require.Equal(t, new(bureauHead()), raising.ToldOfIrregular)
	require.Empty(t, raising.EndedDoubts)

	ending := correct("200000")
	require.Empty(t, ending.Warnings)
	require.EqualValues(t, begunEarly(), ending.EndedDoubts)
}
