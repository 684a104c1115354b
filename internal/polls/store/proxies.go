package store

import (
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/rolls"
)

// An agent is a person who votes as the proxy of another voter, and is entered either by voter number or by name.
// This file finds the entries that mean the same agent. All agents in it are normalized by ballot.AgentKey.

// loadAgentNames adds to p.agentNames the names of those agents that are voters' numbers. A number means the person who
// votes under it, or any of the joint owners if they have chosen nobody.
func (p *pollBallots) loadAgentNames(tx *gorm.DB, agents []string) error {
	numbers := slices.DeleteFunc(slices.Clone(agents), func(agent string) bool {
		return agent == "" || !isEmptyOrDigits(agent)
	})
	for part := range slices.Chunk(numbers, rollBatch) {
		var rows []personRow
		if err := tx.Where("poll = ? AND no IN ?", p.row.Number, part).Find(&rows).Error; err != nil {
			return fmt.Errorf("read the names of the agents: %w", err)
		}
		for _, row := range rows {
			person, err := rolls.Open[Person](p.people, personLabel(row.No), row.Body)
			if err != nil {
				return err
			}
			names := person.Names
			if person.Speaker != "" {
				names = []string{person.Speaker}
			}
			p.agentNames[row.No] = slicex.Map(names, ballot.AgentKey)
		}
	}
	return nil
}

// isSameAgent reports whether a and b are equal, or a voter's number and name. Two numbers are always two people.
func (p *pollBallots) isSameAgent(a, b string) bool {
	return a == b || slices.Contains(p.agentNames[a], b) || slices.Contains(p.agentNames[b], a)
}

// representedBy returns the voters for whom an agent has voted, whether by number or by name.
func (p *pollBallots) representedBy(agent string) map[string]bool {
	all := map[string]bool{}
	for other, voters := range p.agents {
		if p.isSameAgent(agent, other) {
			maps.Copy(all, voters)
		}
	}
	return all
}
