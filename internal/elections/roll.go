package elections

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// ResidenceFigure is the key of the district's setting that gives Franchise.Residence.
const ResidenceFigure = "residence_months"

// Franchise is who may vote in an election.
type Franchise struct {
	Community string
	Day       calendar.Date      // the day on which voters must be of age
	Mode      rules.ElectionMode // every voter, or one of each household or group
	Months    int64              // months of work in the community that a community worker from elsewhere needs
	Residence int64              // months of living here that a resident without local hukou needs; 0: no minimum
	Proxies   []Proxy            // the published proxies
	Places    []Place            // the polling stations
	Partial   bool               // true for a by-election, which may copy and correct the last roll
	// ResidenceLaw cites the rule that sets Residence.
	ResidenceLaw string
	// Nominees have a name, and a number where the form gives one.
	Nominees []RollLine
	// Base says who of those on the roll votes.
	Base Base
}

// Proxy pairs an absent voter with the agent who casts that voter's ballot (委托投票).
type Proxy struct {
	Voter string
	Agent string
	// Their numbers on the roll, where the form gives them.
	VoterNo string
	AgentNo string
}
