package programme

import (
	"context"
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/election/committee"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/party"
	"gongzhi/rules"
)

// listOffices returns the posts of a community that follow its elections: the secretary's, the director's and, once no vote is under
// way, that of the election committee, which nobody should hold then.
func (s summaries) listOffices(ctx context.Context, community string) (offices []electing.Office, err error) {
	approved, err := party.FindLastApproved(ctx, s, community)
	if err != nil {
		return nil, err
	}
	if approved != nil {
		offices = append(offices, electing.Office{Role: procedure.PartySecretary, Head: approved.Secretary, Members: approved.Members})
	}
	sitting, err := committee.Load(ctx, s, community)
	if err != nil {
		return nil, err
	}
	if sitting.Known() {
		director := electing.Office{Role: procedure.CommunityDirector}
		for _, m := range sitting.Members {
			director.Members = append(director.Members, m.Name)
			if m.Office == rules.Chair {
				director.Head = m.Name
			}
		}
		offices = append(offices, director)
	}
	votes, err := committee.ClaimAndListCases(ctx, s, community, Committee, committee.ByElection, committee.Recall)
	if len(votes) > 0 && !slices.ContainsFunc(votes, func(f procedure.Filed) bool { return f.State.Open() }) {
		offices = append(offices, electing.Office{Role: procedure.ElectionCommittee})
	}
	return offices, err
}
