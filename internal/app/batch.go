package app

import "gongzhi/activities"

// batchActivities returns the activities that run batches. They apply the server's checks, in the name of the user
// who runs the batch.
func (c *services) batchActivities() *activities.Batches {
	return &activities.Batches{Runner: c.ops, Running: c.store, Starter: c.starter}
}
