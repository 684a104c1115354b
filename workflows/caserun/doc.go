// Package caserun runs a case, which is one run of an administrative procedure, as a Temporal workflow. It has the
// operations ("verbs") that procedures are written with, and the runtime below them: tasks, deadlines, users' commands,
// corrections, and the journal of a case's inputs. It knows no particular procedure. All I/O goes through activities.
//
// # Writing a workflow
//
// A workflow calls [Open] with its procedure, the filing, and a pointer to its facts, which are the values of the form
// that it needs. It gets a [Case], its handle on the running case. It then calls one verb for each step, and returns
// the results of [Case.Close]. A verb blocks until its step is done, which may take weeks, and writes the events of
// that step to the case's record. Most procedures need only these verbs:
//   - [Case.Decide] opens the tasks of one stage, reminds their holders, and returns the answer.
//   - [Case.Chain] runs stages in sequence. A reviewer can return the case to an earlier one (退回), and an official
//     can take an answer back until the next one has acted (撤回).
//   - [Case.Together] and [Case.Each] run functions in parallel, and wait for all of them.
//   - [Case.Post] and [Case.Show] publish a notice, and [Case.AwaitDisplay] waits for the end of its display.
//     [Case.CopyTo] sends the case to somebody for information.
//   - [Case.Read] runs an activity without side effects, and [Case.Write] one that has them.
//   - [Case.Repeatable] marks the steps to which a correction can go back.
//
// These verbs return no error. Once the case has been withdrawn or terminated, or has failed, the verbs that ask,
// publish or wait do nothing, and Decide returns [procedure.NoAnswer]. The workflow therefore runs on to Close, which
// reports what has really happened in place of the outcome that it is given.
//
// The other verbs are further methods of Case, or are grouped in [Links], [Deadlines], [Corrections], [EarlyEnd],
// [Seats], [Units], [Execution] and [WorkList], as in c.Links().Launch(child). The methods of [Control] are only for
// the interpreter of definitions.
//
// # Lanes
//
// A [Lane] is one parallel branch of a case, and runs in its own coroutine. A case begins with one lane, and Together
// and Each open another for each function that they run. Every Case value belongs to one lane, so such a function must
// use the Case that it is given, and not that of the code around it. Lanes share the facts, the deadlines and the
// record. Each has its own position in a Chain, and catches up separately after a correction (see below). Only one lane
// runs at a time, so variables that lanes share need no lock.
//
// # A correction, step by step
//
// A correction (更正) fixes a value that was entered by mistake, and may change which steps the case needs. The
// function that is passed to Repeatable is called a section, and each call of it is a pass. In this section, a repair
// of more than 50,000 yuan needs a costing before its approval:
//
//	var decision procedure.Answer
//	c.Repeatable(func() {
//		c.Decide(registration)
//		c.CopyTo("for information", supervisors, "")
//		if facts.Yuan > 50_000 {
//			c.Decide(costing)
//		}
//		decision = c.Decide(approval)
//	})
//
// A clerk files the case at 09:00, and types 8,000 yuan for 80,000. The example of [Case.Repeatable] plays what
// follows. This is the first pass:
//  1. The registration is answered at 10:00, and the copy is sent. The costing is skipped, and Decide waits for the
//     approval.
//  2. At 11:00 the clerk corrects the amount. The procedure has declared in its [procedure.CorrectionRules] that such a
//     correction sends the case back, so the server says that in its command. The runtime overwrites the facts.
//  3. The case is now "going back". The waiting Decide returns NoAnswer, and any further Decide would return it at
//     once, so the function reaches its end.
//  4. Repeatable closes the open task of the approval, and calls the function again.
//
// The second pass begins by "catching up", which means that it reuses what the first pass has done:
//  1. Decide returns the registration's earlier answer, and opens no task. [Case.Now] returns 10:00, the time of that
//     answer, so a day that the code computes here comes out as it did before.
//  2. CopyTo finds that the first pass has sent this copy, and does not send it again.
//  3. The amount now needs a costing, for which there is no answer to reuse. The lane stops catching up, its time is
//     11:00 again, and the task opens.
//  4. After the costing, the approval opens as its second round. Its answer overwrites the NoAnswer in decision, and
//     Repeatable returns.
//
// An earlier answer is reused only if the stage still offers it and would ask the same holders, and the correction's
// [procedure.Rework] does not name the stage. Notices, copies, deadlines and waits are reused only while the lane is
// catching up. It stops doing so when it has to open a task, publish a notice or wait, and starts again when it next
// reuses an answer.
//
// The runtime does not undo or skip the section's own code. So a section must set anew every variable that it changes,
// and must not close the case. [Case.Write] and [Case.Record] act in every pass that reaches them.
//
// # IsOver, IsGoingBack, IsCatchingUp and StopCatchingUp
//
// The section above needs none of these four calls, because it only calls verbs and assigns their results.
//
// [Case.IsOver] is true once the case has ended or failed, and also while it is going back. A workflow needs it in a
// loop that NoAnswer would not end, and before it changes its own state on the assumption that a step has happened.
// Without it, this loop would never end after a withdrawal:
//
//	for approved := false; !approved && !c.IsOver(); {
//		approved = c.Decide(approval) == procedure.Agree
//	}
//
// [Corrections.IsGoingBack] is true from the correction until the function returns, as in step 3 of the first pass.
// Unlike IsOver, it is not made true by a withdrawal or a failure. A workflow needs it to leave some work to the next
// pass. For example, the callback that an admission passes to [Case.OnCorrection] updates the published list of work,
// unless the case goes back and will publish the work anew. Such a callback runs on a lane outside the section, where
// the result is always false, so it asks the workflow's own Case.
//
// [Corrections.IsCatchingUp] is true in steps 1 and 2 of the second pass, and never in a first pass. A workflow needs
// it after a verb, to tell a reused answer from one that has just been given. For example, a purchase notes which
// scoring rules its reviewers have seen. If their answer is reused, they have not seen the corrected rules, so the note
// must stay as it is.
//
// [Corrections.StopCatchingUp] returns the lane to the present. A workflow needs it before a step that must be done
// again although the earlier pass has done it. For example, an admission that goes back takes its work off the
// published list. It calls StopCatchingUp before it lists the work again, because the runtime would otherwise take the
// notice of the new list for one that it has published already. The call has no effect in a first pass, and does not
// keep later answers from being reused.
//
// # Where to begin
//
// Begin with [Case], [Open] and [Case.Decide], and then read [Case.Repeatable]. Below the verbs, each input from
// Temporal becomes a [Move], which the journal stores and the case then plays.
package caserun
