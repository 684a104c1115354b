package main

// area is a part of the product in which random faults are planted.
type area struct {
	name  string
	model string // the model of the simulator
	// layers are lists of file patterns. Each layer gets an equal share of the area's faults, however
	// long its files are.
	layers [][]string
}

// simulator is the folder of the simulator's tests.
const simulator = "test/sim"

var areas = []area{
	{
		name:  "admission",
		model: "admission",
		layers: [][]string{
			{"internal/admissions/admission/*.go"},
			{"workflows/admissions/admission*.go", "workflows/admissions/former*.go"},
		},
	},
	{
		name:  "votes",
		model: "consent",
		layers: [][]string{
			{"rules/consent_*.go", "rules/ratio.go"},
			{"internal/polls/consent/*.go"},
			{"workflows/polls/consent*.go", "workflows/polls/former*.go", "workflows/elections/paper_vote.go"},
		},
	},
	{
		name:  "elections",
		model: "election",
		layers: [][]string{
			{"rules/election*.go"},
			{"internal/elections/election/*.go", "internal/elections/election/timetable/*.go"},
			{
				"workflows/elections/election.go",
				"workflows/elections/election_boxes.go",
				"workflows/elections/election_candidates.go",
				"workflows/elections/election_day.go",
				"workflows/elections/election_state.go",
				"workflows/elections/election_nomination.go",
				"workflows/elections/election_ballots.go",
				"workflows/elections/election_repeat.go",
				"workflows/elections/election_roll.go",
				"workflows/elections/former*.go",
			},
		},
	},
	{
		name:  "purchases",
		model: "purchase",
		layers: [][]string{
			{"rules/purchase*.go"},
			{
				"internal/purchases/purchase/*.go",
				"internal/purchases/purchase/*/*.go",
				"internal/purchases/planning/*.go",
			},
			{"workflows/purchases/purchase*.go", "workflows/purchases/former*.go"},
		},
	},
	{
		name:  "reminders",
		model: "admission",
		layers: [][]string{
			{"workflows/caserun/clock.go", "workflows/caserun/overdue.go", "workflows/caserun/ask.go"},
		},
	},
	{
		name:  "cases",
		model: "admission",
		layers: [][]string{
			{
				"internal/cases/*.go",
				"internal/cases/casecache/*.go",
				"internal/cases/caselist/*.go",
				"internal/cases/corrections/*.go",
				"internal/cases/dayplan/*.go",
				"internal/cases/debts/*.go",
				"internal/cases/documents/*.go",
				"internal/cases/duties/*.go",
				"internal/cases/flowchart/*.go",
				"internal/cases/formdiff/*.go",
				"internal/cases/history/*.go",
				"internal/cases/invoices/*.go",
				"internal/cases/listexport/*.go",
				"internal/cases/meetings/*.go",
				"internal/cases/nextstep/*.go",
				"internal/cases/noticestate/*.go",
				"internal/cases/objections/*.go",
				"internal/cases/payouts/*.go",
				"internal/cases/preparations/*.go",
				"internal/cases/printing/*.go",
				"internal/cases/publicfiles/*.go",
				"internal/cases/reseating/*.go",
				"internal/cases/scheduled/*.go",
				"internal/cases/standing/*.go",
				"internal/cases/stepdays/*.go",
				"internal/cases/sweep/*.go",
				"internal/cases/ticked/*.go",
			},
		},
	},
	{
		name:  "messages",
		model: "admission",
		layers: [][]string{
			{"internal/notify/*.go"},
		},
	},
	{
		name:  "contracts",
		model: "purchase",
		layers: [][]string{
			{"internal/purchases/contracts/*.go"},
		},
	},
}
