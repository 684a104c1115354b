// Package elections has the Temporal activities of elections. Begin with [Counts], which opens and counts a ballot, and
// [Rolls], which settles the list of voters. Their rules are in the packages count and electorate.
package elections
