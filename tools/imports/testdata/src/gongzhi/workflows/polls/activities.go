package polls

import (
	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
)

func write(summary string, activity any) {}

func vote(a *pollactivities.Activities, box *ballot.Box) {
	write("open", a.OpenPoll)
	write("close", box.Close) // want `the activity Close belongs in the folder activities`
}
