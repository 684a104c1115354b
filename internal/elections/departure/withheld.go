package departure

import "gongzhi/internal/procedure"

// withheld declares what is hidden from some of the users who can open the case: the attached evidence, such as a
// judgment or a medical report, and the result of checking it. The member's name and the cause are published.
func withheld() procedure.Withheld {
	readers := []string{Adopt.Name, Verify.Name, Change.Name}
	return procedure.Withheld{
		Opinions: []procedure.PrivateOpinion{{Readers: readers}, {Stage: Verify.Name, Readers: readers}},
	}
}
