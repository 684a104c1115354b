package party

import "gongzhi/internal/procedure"

// withheld declares that officials' comments on why a person is unfit are hidden from some of the users who can open
// the case. Only those who may read the candidates' personal details see them.
func withheld() procedure.Withheld {
	readers := []string{Request.Name, Reply.Name, Recommend.Name, Vetting.Name, Approve.Name}
	return procedure.Withheld{
		Opinions: []procedure.PrivateOpinion{
			{Stage: Vetting.Name, Readers: readers},
			{Stage: Approve.Name, Answer: procedure.Object, Readers: readers},
			{Stage: Disqualify.Name, Readers: readers},
			{Stage: Approval.Name, Answer: procedure.Object, Readers: readers},
		},
	}
}
