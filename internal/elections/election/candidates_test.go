package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestRelativeWhoHasLeftTheListIsNoFault(t *testing.T) {
	t.Parallel()
	form := Form{
		Members: 1,
		People:  []Person{{Name: "甲", Office: rules.Member, Sex: female, By: ByParty, Relative: "乙"}},
	}
	for name, faults := range map[string]int{"乙": 0, "丙": 1} {
		ch := checker{form: form, vetted: []Person{{Name: name}}}
		ch.checkNominees(form.People)
		require.Len(t, ch.Findings, faults, name)
	}
}
