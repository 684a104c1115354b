package sim

// Models are the models of all procedures.
func Models() []Model {
	return []Model{
		admissionModel(),
		electionModel(),
		byElectionModel(),
		recallModel(),
		departureModel(),
		partyModel(),
		programmeModel(),
		purchaseModel(),
		remedyModel(),
		grantModel(),
		projectModel(),
		templatesModel(),
		definitionsModel(),
	}
}
