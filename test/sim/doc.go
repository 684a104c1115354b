// Package sim is a deterministic simulator of cases. It drives the real HTTP handlers, store, workflows and activities with skipped time;
// only Temporal's server is replaced (package memengine). A seed decides the district, the cases and every step.
//
// One seed makes a World, picks a Model, and plays a few of its cases one after the other. In each step something happens to an open case:
// a task is answered, somebody uses another action that the API offers, the staff changes, or time passes. At a random step the world
// becomes Calm: nobody is late or mistaken any more, vacant posts are filled, and every case must end within a bound.
//
// After every step the common invariants (invariants.go) and those of the case's Driver are checked. Invariants are written from the law:
// they read the API and call no code that computes what they judge.
//
// A procedure adds one file with its Model, and one line in models.go. party.go is an example.
//
//	make sim SIMTIME=1m MODEL=election  # fresh seeds; prints violations and coverage
//	make sim SEED=17 MODEL=election     # one seed, with all its steps
package sim
