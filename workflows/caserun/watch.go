package caserun

// Watch calls late when a clock of the case runs out before it is stopped, for example to notify a supervisor (督办) or to end the
// case. It returns at once; late runs on its own lane, outside any chain. Pauses and extensions move the timer.
func (c Deadlines) Watch(k *Clock, late func(Case)) {
	if k == nil || (k.watched && c.Corrections().IsCatchingUp()) {
		return
	}
	k.watched = true
	c.Background(func(side Case) {
		for expired := false; !expired; {
			version, due := k.version, &k.deadline.Due
			if k.IsPaused() {
				due = nil
			}
			expired = !side.WaitUntil(due, k.title, func() bool { return k.stopped || k.version != version })
			if k.stopped || side.IsOver() {
				return
			}
		}
		k.expired = true
		c.runningWatches++
		late(side)
		side.Flush()
		c.runningWatches--
	})
}
