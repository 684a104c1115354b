// Package timetable counts the days of an election of a residents' committee back from its election day, and checks
// them against the legal periods. Each dated step, such as the publication of the list of voters, is a [Milestone].
//
// Begin with [MakePlan], which makes a [Plan] from a [Draft]. [AllRules] lists the milestones.
package timetable
