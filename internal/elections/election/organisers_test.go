package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestThreeOrganisersAreEnoughAfterANomination(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		organisers   string
		isCorrection bool
		findings     int
	}{{"主甲 子 丑 寅", false, 0}, {"主甲 子 丑", false, 1}, {"主甲 子 丑", true, 0}} {
		ch := checker{
			form:    Form{Organisers: list(tc.organisers), People: people(usual)},
			figures: pack(t).Values(),
			past:    tc.isCorrection,
		}
		ch.checkEnoughOrganisers(&history{})
		assert.Len(t, ch.Findings, tc.findings, "%+v", tc)
	}
}

func TestChangeOrganisers_ReservesFillOnlyTheVacancies(t *testing.T) {
	t.Parallel()
	c := newCase(t).submit(ChangeOrganisers, func(f *Form) { f.Organisers, f.Reserves = list("选甲 选乙"), list("选丁 选戊") })
	assert.Equal(t, list("选甲 选乙 选丁"), c.stored().Organisers)
	assert.Equal(t, list("选戊"), c.stored().Reserves)
	c.expect(ChangeOrganisers, func(f *Form) { f.Organisers, f.Reserves = nil, nil },
		"block election.count organisers 有 0 人")
}
