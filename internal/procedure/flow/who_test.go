package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestWhoActsIsChecked(t *testing.T) {
	t.Parallel()
	civil, finance := NamedUnit{"MZ", "区民政局"}, NamedUnit{"CZ", "区财政局"}
	share := func(r rules.Ratio) func(*Stage) { return func(s *Stage) { s.Quorum = &procedure.Quorum{Share: &r} } }
	for name, c := range map[string]struct {
		code  string
		plant func(*Stage)
	}{
		"two of two":      {"", func(*Stage) {}},
		"two thirds":      {"", share(rules.AtLeast2of3)},
		"more than all":   {"sign.quorum", share(rules.Ratio{Num: 1, Den: 1, Strict: true})},
		"no denominator":  {"sign.quorum", share(rules.Ratio{Num: 1})},
		"three of two":    {"sign.quorum", func(s *Stage) { s.Quorum.Count = 3 }},
		"no quorum":       {"sign.quorum", func(s *Stage) { s.Quorum = nil }},
		"another sign":    {"sign.quorum", func(s *Stage) { s.Sign = procedure.All }},
		"one vote":        {"sign.quorum", func(s *Stage) { s.Who.Units, s.Quorum.Count = s.Who.Units[:1], 1 }},
		"everyone in one": {"", func(s *Stage) { s.Who.Units, s.Who.Everyone = s.Who.Units[:1], true }},
		"an abstention": {
			"sign.quorum",
			func(s *Stage) { s.Answers = append(s.Answers, Answer{Answer: "abstain", Label: "弃权"}) },
		},
		"silence passes":    {"silence", func(s *Stage) { s.Silence = Onward }},
		"a unit twice":      {"seat.named", func(s *Stage) { s.Who.Units[1] = civil }},
		"no unit chosen":    {"seat.named", func(s *Stage) { s.Who.Units[1] = NamedUnit{} }},
		"a person of two":   {"seat.named", func(s *Stage) { s.Who.Person = &NamedPerson{Login: "li"} }},
		"two superiors":     {"seat.named", func(s *Stage) { s.Above = &s.Who }},
		"units and a place": {"seat.named", func(s *Stage) { s.Who.At = "streets" }},
	} {
		d := Undeclared(Template("simple"))
		s := d.Stage("review")
		s.Who = Who{Role: procedure.DepartmentClerk, At: "district", Units: []NamedUnit{civil, finance}}
		s.Sign, s.Quorum = procedure.ByQuorum, &procedure.Quorum{Count: 2}
		c.plant(s)
		require.Equal(t, c.code, append(Check(d).Flaws, Flaw{})[0].Code, name)
		if name == "two thirds" {
			require.Contains(t, d.Words()[0].Text, "区民政局、区财政局的部门经办人会签，2/3 以上同意")
			file, err := Write(d)
			require.NoError(t, err)
			read, err := Read(file)
			require.NoError(t, err)
			require.Equal(t, d.Text(), read.Text())
		}
	}
}
