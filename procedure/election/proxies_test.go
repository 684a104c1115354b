package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/rules"
)

func TestAProxyLapsesWithAStruckVoterButNotWithANamesake(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		voter, no, struckNo string
		standing            int
	}{{"甲", "1", "00001", 0}, {"甲", "", "00001", 0}, {"甲", "00001", "", 0}, {"甲", "00002", "00001", 1}, {"乙", "", "", 1}} {
		f := Form{Mode: rules.AllVoters, Proxies: []Proxy{{Voter: tc.voter, VoterNo: tc.no, Agent: "丙"}},
			StruckVoters: []StruckVoter{{Name: "甲", No: tc.struckNo}}}
		assert.Len(t, f.standingProxies(), tc.standing, "%+v", tc)
	}
}
