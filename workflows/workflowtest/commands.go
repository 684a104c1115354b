package workflowtest

import "gongzhi/internal/procedure"

// Commands about the whole case.
var (
	Resuming   = procedure.Command{Action: procedure.ActResume, Actor: Office}
	Suspending = procedure.Command{Action: procedure.ActSuspend, Actor: Operator}
	Continuing = procedure.Command{Action: procedure.ActContinue, Actor: Operator}
)

// Pausing returns the command that pauses the clocks.
func Pausing(ground string) procedure.Command {
	return procedure.Command{Action: procedure.ActPause, Actor: Office, Ground: ground}
}

// Withdrawing returns the command that withdraws the case.
func Withdrawing(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActWithdraw, Actor: by}
}

// Agreeing returns the command that answers a task with Agree.
func Agreeing(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Agree}
}

// Handing returns a command that gives a task to somebody else, or adds a signer.
func Handing(action procedure.Action, by procedure.Actor, to *procedure.Holder) procedure.Command {
	return procedure.Command{Action: action, Actor: by, Target: to}
}

// Returning returns the command that returns the case to the earlier stage to.
func Returning(by procedure.Actor, to string, mode procedure.ReturnMode) procedure.Command {
	return procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Return, ReturnTo: to, Mode: mode}
}
