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
	}{
		{voter: "甲", no: "1", struckNo: "00001", standing: 0},
		{voter: "甲", no: "", struckNo: "00001", standing: 0},
		{voter: "甲", no: "00001", struckNo: "", standing: 0},
		{voter: "甲", no: "00002", struckNo: "00001", standing: 1},
		{voter: "乙", no: "", struckNo: "", standing: 1},
	} {
		f := Form{
			Mode:         rules.AllVoters,
			Proxies:      []Proxy{{Voter: tc.voter, VoterNo: tc.no, Agent: "丙"}},
			StruckVoters: []StruckVoter{{Name: "甲", No: tc.struckNo}},
		}
		assert.Len(t, f.standingProxies(), tc.standing, "%+v", tc)
	}
}
