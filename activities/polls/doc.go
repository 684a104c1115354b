// Package polls has the Temporal activities of the votes of owners and residents: they freeze the roll, open and close
// the poll, and count it. Begin with [Activities]. Their rules are in package ballot.
package polls
