// Package voting has what the procedures with a vote (表决) share with the code that holds the vote: its days, and what
// must exist before it goes on. Begin with [Schedule.From]. Ballots are counted elsewhere.
package voting
