package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestAnExportedEventLosesWhatIsWithheldAndItsHashes(t *testing.T) {
	t.Parallel()
	s := newSample()
	asHead(s)
	s.Proc.Withheld.Opinions = []procedure.PrivateOpinion{{Stage: "review"}}

	s.Withheld = s.Proc.Withheld
	answer := eventWithData(t, procedure.TaskAnswered, procedure.Answered{Task: "review", Stage: "review"})
	answer.Note = "secret"
	for name, c := range map[string]struct {
		export Export
		event  procedure.Event
	}{
		"an opinion": {Export{hasWithheld: true, reader: s.Loaded}, answer},
		"a supplier": {
			Export{hidesSupplier: true},
			procedure.Event{
				Type:  procedure.ChildOpened,
				Actor: procedure.Actor{Name: "secret", Role: procedure.Supplier},
			},
		},
	} {
		c.event.Hash, c.event.Prev = "secret", "secret"
		got, err := c.export.Event(c.event)
		require.NoError(t, err)
		require.NotContains(t, []string{got.Note, got.Actor.Name, got.Hash, got.Prev}, "secret", name)
		got, err = Export{}.Event(c.event)
		require.NoError(t, err)
		require.Equal(t, c.event, got, name)
	}
}

func TestNamesAreSplitAtPunctuationAndSpaces(t *testing.T) {
	t.Parallel()
	require.Equal(t, []string{"张三", "李四", "张三\u3000李四", "王 五", "赵六"},
		listTextsAt("张三\u3000李四、王 五， 赵六, 无", nil))
}
