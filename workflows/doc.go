// Package workflows lists the workflows of the built-in procedures. Each family of procedures has its own package, with
// its scripts, transcripts and histories:
//
//	admissions  admission.go           社区工作准入
//	            refusal.go             a community refuses work
//	            revision.go            the list of community work is revised
//	polls       consent.go             改造事项表决
//	            convention.go          居民公约修订
//	elections   election.go            居民委员会换届选举
//	            party.go               社区党组织换届选举
//	            election_programme.go  both elections, in several communities
//	            election_ruling.go     complaints, annulments and postponements
//	            recall.go              members are recalled
//	            departure.go           a member leaves
//	            byelection.go          vacant seats are filled
//	purchases   purchase.go            政府购买服务
//	            purchase_small.go      small purchases
//	            purchase_remedies.go   suppliers' inquiries, challenges and complaints
//	            grant.go               community grants
//	            grant_project.go       one project of a grant
//
// The files beside a workflow have its longer parts, what follows from its corrections, and the paths of earlier
// releases. The other packages serve all families:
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
