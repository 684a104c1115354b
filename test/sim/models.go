package sim

// Models are the models of all procedures.
func Models() []Model {
	return []Model{
		admissionModel(),
	}
}
