package admissions

import "gongzhi/test/sim"

// Models returns the models of this feature.
func Models() []sim.Model {
	return []sim.Model{
		formerModel(), // first, so that the next two drive its cases
		admissionModel(),
		refusalModel(),
		revisionModel(),
	}
}
