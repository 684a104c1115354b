// Package hook declares the functions that a procedure provides outside of its workflow, such as checking a form or
// summarising a case, together with their inputs and results. The server calls them, and each procedure implements
// them. Begin with [Intake], which lists them all.
package hook
