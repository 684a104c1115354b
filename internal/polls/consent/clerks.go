package consent

import "gongzhi/internal/procedure"

// clerks lets the organiser name colleagues for the stages that work on the roll, the ballots or the objections.
var clerks = procedure.Clerking{
	NamedBy: []procedure.Role{procedure.CommunityDirector, procedure.OwnersCommittee},
	Stages: []string{
		Roll.Name, RollObjections.Name, Scheme.Name, SecondEntry.Name, Count.Name, Certify.Name, Settle.Name,
	},
	Answers: map[string][]procedure.Answer{
		Roll.Name:           {procedure.Publish},
		RollObjections.Name: {procedure.Submit, Renew},
		SecondEntry.Name:    {procedure.Submit},
		Count.Name:          {procedure.Submit},
	},
}
