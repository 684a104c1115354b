package corrections

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func TestWhoConfirmsInAClosedCase(t *testing.T) {
	t.Parallel()
	const phone, amount = `{"phone":"5550199"}`, `{"amount":300000}`
	for _, test := range []struct {
		name        string
		values      string
		informative []string
		isSpared    bool
	}{
		{
			name:        "nobody confirms a telephone",
			values:      phone,
			informative: []string{"phone"},
			isSpared:    true,
		},
		{name: "he confirms a field that is only clerical, such as a voucher", values: phone},
		{name: "he confirms money in any list", values: amount, informative: []string{"amount"}},
		{
			name:        "he confirms another field beside the telephone",
			values:      `{"amount":300000,"phone":"5550199"}`,
			informative: []string{"phone"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newCorrector()
			w.SetIntake(func(intake *hook.Intake) { intake.Corrections.Informative = test.informative })
			decided(w)
			w.Case.State = procedure.Completed

			command, err := w.correct(t, "sun", correctionOf(test.values))

			require.NoError(t, err)
			copied := slicex.Map(command.Correction.Copies, func(c procedure.Copied) procedure.Holder { return c.To })
			if test.isSpared {
				assert.Empty(t, confirmersOf(command))
				assert.Equal(t, []procedure.Holder{bureauHead()}, copied)
				return
			}
			assert.Contains(t, confirmersOf(command), bureauHead())
			assert.NotContains(t, copied, bureauHead())
			assert.Zero(t, command.Correction.ConfirmWithin, "a closed case keeps nobody waiting")
		})
	}
}

func TestTheApproverOfAnAmountConfirmsWithinTheDefaultPeriod(t *testing.T) {
	t.Parallel()
	w := newCorrector()
	decided(w)

	command, err := w.correct(t, "sun", rightAmount())

	require.NoError(t, err)
	assert.Equal(t, []procedure.Holder{casestest.StreetHead()}, confirmersOf(command))
	assert.Equal(t, 10, command.Correction.ConfirmWithin)
}
