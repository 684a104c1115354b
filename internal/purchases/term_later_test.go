package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestOnlyALateSigningExplainsALaterEnd(t *testing.T) {
	t.Parallel()
	march := func(day int) calendar.Date { return calendar.Date{Year: 2027, Month: 3, Day: day} }
	approved := ApprovedTerms{From: march(10), Until: march(12)}

	for name, c := range map[string]struct {
		signed, from, until int
		isListed            bool
	}{
		"as approved":                 {5, 10, 12, false},
		"earlier":                     {5, 6, 8, false},
		"a day longer":                {5, 10, 13, true},
		"shifted, signed in time":     {10, 11, 13, true},
		"shifted to a late signing":   {15, 15, 17, false},
		"shifted and lengthened":      {15, 15, 18, true},
		"begun a week after that":     {15, 22, 24, false},
		"begun later still":           {15, 23, 25, true},
		"begun in time, ending later": {15, 10, 17, true},
	} {
		found := approved.FindLaterEnd(march(c.signed), march(c.from), march(c.until))
		require.Equal(t, c.isListed, len(found) == 1 && found[0].Irregular, name)
	}
}
