package departure

import "gongzhi/procedure"

// withheld returns the papers of the filing, such as a judgment or a medical report, and what the street finds on
// checking them. The name and the cause are published.
func withheld() procedure.Withheld {
	readers := []string{Adopt.Name, Verify.Name, Change.Name}
	return procedure.Withheld{
		Opinions: []procedure.PrivateOpinion{{Readers: readers}, {Stage: Verify.Name, Readers: readers}},
	}
}
