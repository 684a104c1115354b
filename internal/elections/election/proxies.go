package election

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// standingProxies returns the form's proxies that are still valid. A proxy (委托投票) lets one person vote for
// another. It lapses when a party to it is removed from the roll (the list of voters), which this function checks for
// a roll that is kept on paper.
func (f Form) standingProxies() []elections.Proxy {
	all := slicex.Map(f.Proxies, func(p Proxy) elections.Proxy { return elections.Proxy(p) })
	return elections.StandingProxies(all, f.Mode, f.namesStruckVoter)
}

// namesStruckVoter reports whether the form lists this person as removed from a roll that is kept on paper. It is an
// elections.StruckTest. Different numbers or remarks tell people of the same name apart.
func (f Form) namesStruckVoter(name, no string) bool {
	return slices.ContainsFunc(f.StruckVoters, func(v StruckVoter) bool {
		mayShareNumber := no == "" || v.No == "" || elections.RollNumber(no) == elections.RollNumber(v.No)
		return mayShareNumber && identity.SameName(v.Name, name)
	})
}
