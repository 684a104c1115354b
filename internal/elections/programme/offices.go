package programme

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// listOffices returns who should hold the posts of a community that depend on its elections: those of the Party
// secretary, the director and the witness of counts. Once no vote is under way it adds the election committee's post,
// which nobody should hold then. While the result of the sitting committee is in doubt, it returns only the first.
func (s summaries) listOffices(ctx context.Context, community string) (offices []elections.Office, err error) {
	approved, err := party.FindLastApproved(ctx, s, community)
	if err != nil {
		return nil, err
	}

	if approved != nil {
		offices = append(offices, elections.Office{
			Role:    procedure.PartySecretary,
			Head:    approved.Secretary,
			Members: approved.Members,
		})
	}

	sitting, err := committee.Load(ctx, s, community)
	if err != nil {
		return nil, err
	}

	votes, err := committee.ClaimAndListCases(ctx, s, community, Committee, committee.ByElection, committee.Recall)
	if err != nil {
		return nil, err
	}
	rulings, err := s.RulingsIn(ctx, community)
	if err != nil {
		return nil, err
	}

	elected := slices.IndexFunc(votes, func(f procedure.Filed) bool { return f.Number == sitting.Election })
	isInDoubt := func(f procedure.Filed) bool { return rulings.About(f.Number).IsInDoubt() }
	if slices.ContainsFunc(votes[max(elected, 0):], isInDoubt) {
		return offices, nil
	}

	switch {
	case sitting.Known() || len(sitting.Members) > 0: // a by-election lists all members too
		seatOf := func(m election.Member) rules.Seated { return rules.Seated{Name: m.Name, Office: m.Office} }
		offices = append(offices, elections.DirectorOffice(slicex.Map(sitting.Members, seatOf)))
	case len(sitting.Former) > 0:
		offices = append(offices, elections.Office{Role: procedure.CommunityDirector, Former: sitting.Former})
	}
	if len(votes) == 0 {
		return offices, nil
	}

	witness, err := s.findWitnessOffice(ctx, votes, rulings)
	if err != nil {
		return nil, err
	}
	if witness != nil {
		offices = append(offices, *witness)
	}

	disputes, err := committee.ClaimAndListCases(ctx, s, community, elections.Complaint, elections.Annulment)
	isOpen := func(f procedure.Filed) bool { return f.State.Open() }
	awaitsRepeat := rulings.About(votes[len(votes)-1].Number).Void()
	if !awaitsRepeat && !slices.ContainsFunc(slices.Concat(votes, disputes), isOpen) {
		offices = append(offices, elections.Office{Role: procedure.ElectionCommittee})
	}

	return offices, err
}

// findWitnessOffice returns the post of the supervisors' head after the last election that has published supervisors
// and is not void, or nil. Their notice does not say who heads them.
func (s summaries) findWitnessOffice(
	ctx context.Context, votes []procedure.Filed, rulings elections.Rulings,
) (*elections.Office, error) {
	for _, vote := range slices.Backward(votes) {
		if vote.Kind != Committee || rulings.About(vote.Number).Void() {
			continue
		}

		state, err := procedure.ReadState(ctx, s, vote.Number, elections.Fold)
		if err != nil {
			return nil, err
		}
		published := state.LastExit(procedure.Submit, elections.LeadersStage)
		if published.Stage == "" {
			continue
		}

		var form election.Form
		err = json.Unmarshal(vote.Form, &form)
		return &elections.Office{
			Role:     procedure.Witness,
			Members:  form.Supervisors,
			Eligible: form.Supervisors,
			Settled:  calendar.DateOf(published.At),
		}, err
	}
	return nil, nil
}
