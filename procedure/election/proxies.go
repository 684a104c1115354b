package election

import (
	"slices"

	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/slicex"
	"gongzhi/rules/identity"
)

// standingProxies returns the form's proxies, without those that have lapsed by a change of a roll on paper.
func (f Form) standingProxies() []electing.Proxy {
	all := slicex.Map(f.Proxies, func(p Proxy) electing.Proxy { return electing.Proxy(p) })
	return electing.StandingProxies(all, f.Mode, f.namesStruckVoter)
}

// namesStruckVoter is the electing.StruckTest of a roll on paper. Different numbers or remarks tell namesakes apart.
func (f Form) namesStruckVoter(name, no string) bool {
	return slices.ContainsFunc(f.StruckVoters, func(v StruckVoter) bool {
		mayShareNumber := no == "" || v.No == "" || electing.RollNumber(no) == electing.RollNumber(v.No)
		return mayShareNumber && identity.SameName(v.Name, name)
	})
}
