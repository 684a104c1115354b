// Package workflowtest is the harness of the workflows' tests. It imports no procedure, so an edit of one family leaves
// the results of the others in Go's cache. Tests import it as wt.
//
// A [Harness] runs one case with skipped time, and keeps its record in memory. A [Script] says who does what, and when.
// A [Family] lists a package's workflows and scripts. [Family.Check] compares each script with its transcript, and
// replays its histories; both are in the testdata of the package under test.
package workflowtest
