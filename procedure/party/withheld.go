package party

import "gongzhi/procedure"

// withheld returns the opinions that say why a person is unfit. They have the readers of the candidates' particulars.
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
