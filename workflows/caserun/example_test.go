package caserun_test

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// The examples run on the real runtime, and print the events of the case. Their stages and the function play are in
// example_support_test.go.

// Decide opens a task and waits for its answer. Only a positive answer approves, because a case that is withdrawn
// meanwhile gets [procedure.NoAnswer].
func ExampleCase_Decide() {
	run := func(c caserun.Case) (procedure.Outcome, error) {
		if c.Decide(approval) == procedure.Agree {
			return c.Close(procedure.Completed, "approved")
		}
		return c.Close(procedure.Rejected, "not approved")
	}

	play(run, answerAt("10:00", approval, procedure.Agree))

	// Output:
	// 09:00 approval #1 opens
	// 10:00 approval #1 is answered: agree
	// 10:00 the case is closed: approved
}

// The approver returns the case to the review. Chain opens a second round of both stages, so the workflow needs no
// loop.
func ExampleCase_Chain() {
	run := func(c caserun.Case) (procedure.Outcome, error) {
		if c.Chain(caserun.One(review), caserun.One(approval)) == procedure.Agree {
			return c.Close(procedure.Completed, "approved")
		}
		return c.Close(procedure.Rejected, "not approved")
	}

	play(run,
		answerAt("10:00", review, procedure.Agree),
		returnAt("11:00", approval, review),
		answerAt("14:00", review, procedure.Agree),
		answerAt("15:00", approval, procedure.Agree),
	)

	// Output:
	// 09:00 review #1 opens
	// 10:00 review #1 is answered: agree
	// 10:00 approval #1 opens
	// 11:00 approval #1 is answered: return
	// 11:00 review #2 opens
	// 14:00 review #2 is answered: agree
	// 14:00 approval #2 opens
	// 15:00 approval #2 is answered: agree
	// 15:00 the case is closed: approved
}

// Two stages are open at once, and the case goes on when both are answered. Each function must use the Case that it is
// given, which belongs to its own lane.
func ExampleCase_Together() {
	run := func(c caserun.Case) (procedure.Outcome, error) {
		var opinion procedure.Answer
		c.Together(
			func(c caserun.Case) { opinion = c.Decide(review) },
			func(c caserun.Case) { c.Decide(costing) },
		)

		if opinion == procedure.Agree {
			return c.Close(procedure.Completed, "approved")
		}
		return c.Close(procedure.Rejected, "not approved")
	}

	play(run,
		answerAt("10:00", costing, procedure.Submit),
		answerAt("11:00", review, procedure.Agree),
	)

	// Output:
	// 09:00 costing #1 opens
	// 09:00 review #1 opens
	// 10:00 costing #1 is answered: submit
	// 11:00 review #1 is answered: agree
	// 11:00 the case is closed: approved
}

// A clerk has typed 8,000 yuan for 80,000, and corrects that while the approval is open. The second pass reuses the
// registration and the copy, and opens the costing that the true amount needs. The package's documentation follows
// both passes line by line.
func ExampleCase_Repeatable() {
	run := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
		var facts struct{ Yuan int }
		describe := func() caserun.Facts { return caserun.Facts{Title: "Repair of a roof"} }
		c, err := caserun.Open(ctx, repair, filing, &facts, describe)
		if err != nil {
			return procedure.Outcome{}, err
		}

		var decision procedure.Answer
		c.Repeatable(func() {
			c.Decide(registration)
			c.CopyTo("for information", supervisors, "")
			if facts.Yuan > 50_000 {
				c.Decide(costing)
			}
			decision = c.Decide(approval)
		})

		if decision == procedure.Agree {
			return c.Close(procedure.Completed, "approved")
		}
		return c.Close(procedure.Rejected, "not approved")
	}

	playFiling(run, `{"Yuan": 8000}`,
		answerAt("10:00", registration, procedure.Submit),
		correctAt("11:00", "Yuan", 80_000),
		answerAt("14:00", costing, procedure.Submit),
		answerAt("15:00", approval, procedure.Agree),
	)

	// Output:
	// 09:00 registration #1 opens
	// 10:00 registration #1 is answered: submit
	// 10:00 a copy is sent: for information
	// 10:00 approval #1 opens
	// 11:00 the form is corrected: Yuan
	// 11:00 approval #1 is closed without an answer
	// 11:00 costing #1 opens
	// 14:00 costing #1 is answered: submit
	// 14:00 approval #2 opens
	// 15:00 approval #2 is answered: agree
	// 15:00 the case is closed: approved
}
