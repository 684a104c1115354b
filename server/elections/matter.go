package elections

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// loadMatterFacts returns facts for the summary on a case's page.
func (s *Service) loadMatterFacts(ctx context.Context, kase record.Case) ([]procedure.MatterFact, error) {
	facts, err := s.loadMobileBoxFacts(ctx, kase)
	if err != nil {
		return nil, err
	}

	ballots, err := s.Counting.ElectionBallots(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	facts = append(describeLaterPollingDay(ballots), facts...)

	wrongBase, err := s.describeWrongBase(ctx, kase)
	if wrongBase != "" {
		facts = append(facts, procedure.MatterFact{Title: "名单人数待更正", Text: wrongBase})
	}
	return facts, err
}

// describeLaterPollingDay returns the day on which stations resume or repeat the latest ballot, if that is after the
// ballot's own day. The form keeps the day that was announced.
func describeLaterPollingDay(ballots []count.Ballot) []procedure.MatterFact {
	if len(ballots) == 0 {
		return nil
	}
	last := ballots[len(ballots)-1]
	if !last.LastDay().After(last.Day) {
		return nil
	}
	return []procedure.MatterFact{{Title: "恢复或重新投票日", Text: last.LastDay().Long()}}
}

// loadMobileBoxFacts returns the fact about mobile boxes, if there is one. A mobile box is a ballot box that is carried
// to voters who are registered for it. If some of them were removed from the voters' roll, a fact says how many remain,
// because the form has only the number that was registered. A closed case gets no such fact, because its roll may
// have been erased.
func (s *Service) loadMobileBoxFacts(ctx context.Context, kase record.Case) ([]procedure.MatterFact, error) {
	readBoxes := s.Hooks[kase.Kind].MobileBoxes
	if readBoxes == nil || !kase.State.Open() {
		return nil, nil
	}

	form, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	boxes, err := readBoxes(ctx, kase.Number, form)
	if err != nil {
		return nil, err
	}

	var reduced []string
	for _, box := range boxes {
		if box.Struck > 0 {
			reduced = append(reduced, fmt.Sprintf("%s现有 %d 人（登记 %d 人，除名 %d 人）",
				box.Name, box.MobileVoters(), box.Mobile, box.Struck))
		}
	}

	if len(reduced) == 0 {
		return nil, nil
	}
	return []procedure.MatterFact{{Title: "流动票箱", Text: strings.Join(reduced, "；")}}, nil
}
