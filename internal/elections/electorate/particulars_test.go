package electorate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/roll"
)

func TestMonthOfBirth(t *testing.T) {
	t.Parallel()
	march := calendar.Date{Year: 1979, Month: 3, Day: 1}

	assert.Equal(t, "1961-03", monthOfBirth(roll.Adulthood{First: march, Last: march.AddDays(30)}))
	assert.Empty(t, monthOfBirth(roll.Adulthood{First: march, Last: march.AddDays(31)}))
	assert.Empty(t, monthOfBirth(roll.Adulthood{}))
}

func TestFingerprint_LeavesOutTheParticulars(t *testing.T) {
	t.Parallel()
	known := Particulars{Born: "1961-03", Education: "大专", IsKindStated: true}
	assert.Equal(t, Fingerprint([]Elector{{Name: "甲"}}), Fingerprint([]Elector{{Name: "甲", Particulars: known}}))
}

func TestPick_TakesTheSexFromTheIdentityNumberIfTheRollHasNone(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]string{
		"990101********0011": "male",
		"990101********002X": "female",
		"990101************": "",
		"E1234567":           "",
	} {
		assert.Equal(t, want, newVoterOption(Elector{ID: id}).Sex, id)
	}
	assert.Equal(t, "female", newVoterOption(Elector{ID: "990101********0011", Traits: Traits{Sex: "female"}}).Sex)
}
