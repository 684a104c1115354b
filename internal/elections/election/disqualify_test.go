package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestAReserveWhoHoldsAProxyStepsInWithADoubt(t *testing.T) {
	t.Parallel()
	var vetted []Person
	var ranking []PreVotes
	for i, name := range []string{"甲", "乙", "丙"} {
		vetted = append(vetted, Person{Name: name, Office: rules.Chair, Sex: female})
		ranking = append(ranking, PreVotes{Name: name, Office: rules.Chair, Votes: new(int64(30 - i))})
	}
	ch := checker{stage: Disqualify.Name, form: Form{Chairs: 1, Proxies: []Proxy{{Voter: "丁", Agent: "丙"}}}}
	ch.form.Ranking, ch.form.Disqualified = ranking, []string{"甲"}
	ch.setPeople(vetted[:2])
	ch.replaceDisqualified(&history{State: State{vetted: vetted, standing: vetted[:2]}})
	require.Equal(t, "乙、丙", joinNames(ch.form.People))
	require.Contains(t, procedure.DescribeDoubts(ch.Findings), "丙已接受委托")
}

func TestARestoredNomineeDisplacesNobodyIfThereIsRoomOrAPreselection(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]*testCase{
		"主丙": newCase(t).vet(listing(usual + " 主丙")),
		"委己": newCase(t).vet(listing(usual + " 委己")).publish(),
	} {
		c.submit(Disqualify, failing(name, ""))
		require.Len(t, c.choices("standing"), 8, name)
		c.submit(Disqualify, deciding(Decision{Name: name, Result: fit, Reason: "查明有误"}, ""))
		require.Len(t, c.choices("standing"), 9, name)
	}
}
