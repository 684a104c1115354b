package election

import (
	"testing"
)

func TestARelativeOfALoserMaySupervise(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(both(listing(usual), func(f *Form) { f.People[1].Relative = "副乙" })).publish().elect(nil)
	c.expect(Leaders, func(f *Form) { f.Supervisors = list("主乙") })
}
