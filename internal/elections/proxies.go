package elections

import (
	"fmt"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A proxy (委托投票) lets an agent cast the vote of an absent voter. This file finds the proxies that lapse because
// one of the two is struck off (removed from) the roll, the official list of voters.

// StruckTest reports whether the person with a name and an optional roll number is struck off the roll.
type StruckTest func(name, no string) bool

// hasLapsed reports whether a party to p is no longer a voter (art. 19). An agent need not be on a roll of households.
func (p Proxy) hasLapsed(mode rules.ElectionMode, isStruck StruckTest) bool {
	return isStruck(p.Voter, p.VoterNo) || (mode != rules.HouseholdReps && isStruck(p.Agent, p.AgentNo))
}

// StandingProxies returns the proxies that have not lapsed.
func StandingProxies(all []Proxy, mode rules.ElectionMode, isStruck StruckTest) []Proxy {
	return slicex.Filter(all, func(p Proxy) bool { return !p.hasLapsed(mode, isStruck) })
}

// WarnOfProxies says what striking people off means for the proxies that name them. It returns "" if none does.
func WarnOfProxies(all []Proxy, mode rules.ElectionMode, isStruck StruckTest) (text string) {
	for _, p := range all {
		switch {
		case isStruck(p.Voter, p.VoterNo):
			text += fmt.Sprintf("%s对%s的委托随除名失效。", p.Voter, p.Agent)
		case p.hasLapsed(mode, isStruck):
			text += fmt.Sprintf("%s对%s的委托随除名失效，请通知%[1]s本人投票，或在截止前另行委托。",
				p.Voter, p.Agent)
		case isStruck(p.Agent, p.AgentNo):
			text += fmt.Sprintf("%s已委托%s投票，请核对%[2]s是否仍为本社区选民；如已不是，委托失效。", p.Voter, p.Agent)
		}
	}
	if text == "" {
		return ""
	}
	return text + "失效的委托，请收回委托投票证，并在「委托投票」中删除后重新公布；已截止的，请点击「更正」。"
}

// ListProxyNames returns the names of the voters and the agents.
func ListProxyNames(all []Proxy) []string {
	return slicex.FlatMap(all, func(p Proxy) []string { return []string{p.Voter, p.Agent} })
}
