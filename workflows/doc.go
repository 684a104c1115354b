// Package workflows lists the workflows of the built-in procedures. Each family of procedures has its own package, with
// its scripts, transcripts and histories:
//
//	admissions  社区工作准入, a community's refusal of work, and the revision of the list of work
//	polls       改造事项表决 and 居民公约修订
//	elections   居民委员会换届选举, 社区党组织换届选举, their programmes and rulings, recalls, departures and by-elections
//	purchases   政府购买服务, small purchases, suppliers' remedies, and grants with their projects
//
// Begin with admissions, the smallest family. The other packages serve all families:
//
//	caserun       the verbs that workflows are written with, and the runtime below them
//	interpreter   the workflow of every procedure that a district defines
//	gate          the changes that running cases must not see
//	forecast      runs a case ahead with skipped time
//	recovery      rebuilds a case from its journal
//	background    sweeps, notifications, batches and housekeeping
//	workflowtest  the harness of the tests
//
// The tests of this package check the catalogue as a whole.
package workflows
