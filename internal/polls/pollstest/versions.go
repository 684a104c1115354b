package pollstest

import (
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
)

// InVersion makes a vote one that an earlier release has left running, under that version of the steps.
func InVersion(version procedure.StepsVersion) func(*ballot.Terms) {
	return func(terms *ballot.Terms) { terms.Version = version }
}
