package workflowtest

import "gongzhi/procedure"

var (
	Suspending = procedure.Command{Action: procedure.ActSuspend, Actor: Operator}
	Continuing = procedure.Command{Action: procedure.ActContinue, Actor: Operator}
)

var Resuming = procedure.Command{Action: procedure.ActResume, Actor: Office}

var TakeBack = procedure.ActTakeBack

func Pausing(ground string) procedure.Command {
	return procedure.Command{Action: procedure.ActPause, Actor: Office, Ground: ground}
}

func Withdrawing(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActWithdraw, Actor: by}
}

func Agreeing(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Agree}
}

func Handing(action procedure.Action, by procedure.Actor, to *procedure.Holder) procedure.Command {
	return procedure.Command{Action: action, Actor: by, Target: to}
}

func Returning(by procedure.Actor, to string, mode procedure.ReturnMode) procedure.Command {
	return procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Return, ReturnTo: to, Mode: mode}
}
