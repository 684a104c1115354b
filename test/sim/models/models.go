// Package models lists the models of all features.
package models

import (
	"slices"

	"gongzhi/test/sim"
	"gongzhi/test/sim/admissions"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/elections"
	"gongzhi/test/sim/polls"
	"gongzhi/test/sim/purchases"
)

// All returns the models of all procedures. Their order decides which one a seed picks.
func All() []sim.Model {
	return slices.Concat(admissions.Models(), polls.Models(), elections.Models(), purchases.Models(),
		definitions.Models())
}
