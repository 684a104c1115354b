package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/rules"
)

func TestWhoActsIsChecked(t *testing.T) {
	t.Parallel()
	civil, finance := flow.NamedUnit{"MZ", "区民政局"}, flow.NamedUnit{"CZ", "区财政局"}
	share := func(r rules.Ratio) func(*flow.Stage) {
		return func(s *flow.Stage) { s.Quorum = &procedure.Quorum{Share: &r} }
	}
	for name, c := range map[string]struct {
		code  string
		plant func(*flow.Stage)
	}{
		"two of two":      {"", func(*flow.Stage) {}},
		"two thirds":      {"", share(rules.AtLeast2of3)},
		"more than all":   {"sign.quorum", share(rules.Ratio{Num: 1, Den: 1, Strict: true})},
		"no denominator":  {"sign.quorum", share(rules.Ratio{Num: 1})},
		"three of two":    {"sign.quorum", func(s *flow.Stage) { s.Quorum.Count = 3 }},
		"no quorum":       {"sign.quorum", func(s *flow.Stage) { s.Quorum = nil }},
		"another sign":    {"sign.quorum", func(s *flow.Stage) { s.Sign = procedure.All }},
		"one vote":        {"sign.quorum", func(s *flow.Stage) { s.Who.Units, s.Quorum.Count = s.Who.Units[:1], 1 }},
		"everyone in one": {"", func(s *flow.Stage) { s.Who.Units, s.Who.Everyone = s.Who.Units[:1], true }},
		"an abstention": {
			"sign.quorum",
			func(s *flow.Stage) { s.Answers = append(s.Answers, flow.Answer{Answer: "abstain", Label: "弃权"}) },
		},
		"silence passes":    {"silence", func(s *flow.Stage) { s.Silence = flow.Onward }},
		"a unit twice":      {"seat.named", func(s *flow.Stage) { s.Who.Units[1] = civil }},
		"no unit chosen":    {"seat.named", func(s *flow.Stage) { s.Who.Units[1] = flow.NamedUnit{} }},
		"a person of two":   {"seat.named", func(s *flow.Stage) { s.Who.Person = &flow.NamedPerson{Login: "li"} }},
		"two superiors":     {"seat.named", func(s *flow.Stage) { s.Above = &s.Who }},
		"units and a place": {"seat.named", func(s *flow.Stage) { s.Who.At = "streets" }},
	} {
		d := flowtest.Undeclared(library.Template("simple"))
		s := d.Stage("review")
		s.Who = flow.Who{Role: procedure.DepartmentClerk, At: "district", Units: []flow.NamedUnit{civil, finance}}
		s.Sign, s.Quorum = procedure.ByQuorum, &procedure.Quorum{Count: 2}
		c.plant(s)
		require.Equal(t, c.code, append(checker.Check(d).Flaws, flow.Flaw{})[0].Code, name)
		if name == "two thirds" {
			require.Contains(t, d.Words()[0].Text, "区民政局、区财政局的部门经办人会签，2/3 以上同意")
			file, err := yamlfile.Write(d)
			require.NoError(t, err)
			read, err := yamlfile.Read(file)
			require.NoError(t, err)
			require.Equal(t, d.Text(), read.Text())
		}
	}
}
