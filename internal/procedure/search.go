package procedure

// The search attributes by which Temporal's own console finds cases. They are not encrypted, so none names a person.
const (
	// the code of the unit that filed the case. Only a case that was started with it updates the other attributes.
	SearchUnit    = "GongzhiUnit"
	SearchHolders = "GongzhiHolders" // codes of the units that have open tasks
	SearchStages  = "GongzhiStages"  // titles of their stages
	SearchDue     = "GongzhiDue"     // the first of their last days: 2026-09-10
)
