// Package casetests has the tests of internal/cases that need a server. Beside that package, they would make Go compile
// all handlers a second time.
package casetests
