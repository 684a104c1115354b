// Package election declares the regular election of a residents' committee (居民委员会换届选举), the body that runs an
// urban community. It has the stages, the form and the public notices. Package timetable counts the days back from the
// election day, and package rules counts the votes.
//
// # Terms
//
// The street is the subdistrict office that oversees the election, and the organisers are the election committee that
// runs it. The roll is the official list of voters. A ballot is a whole round of voting. An article without the name
// of a law is one of the national law on residents' committees, and 四川 cites Sichuan's election rules.
//
// # Where to begin
//
// [Procedure] declares the stages, and [Form] is what officials enter. [State] is what a case's events add up to, and
// checks, notices and documents read it.
//
// Packages byelection, recall, departure, ruling and programme, beside this one, are related procedures. Package
// committee derives who sits on a committee.
package election
