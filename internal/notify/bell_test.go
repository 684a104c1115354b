package notify

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheBellRepeatsNeitherReaderNorCase(t *testing.T) {
	t.Parallel()
	for _, kind := range []Kind{
		Opened, Moved, Reopened, Early, Yellow, Due, Red, Lapsed, Escalated, Urged, Order, Copied, Update, Delayed,
		Decided, Closed, Ended, Corrected, Vote, VoteNews, Payment, Irregular, Written,
	} {
		m := Message{
			Kind:      kind,
			Case:      "XW-QJ-2026-001",
			Title:     "请年休假",
			Gist:      "9月1日",
			TaskTitle: "审批",
			Remark:    "已受理",
		}
		d := Delivery{Case: m.Case, Message: m, Person: Person{Name: "金晓岚"}}
		words, err := Default(kind).Parse()
		require.NoError(t, err)
		d.Letter, err = words.Render(FieldsOf(m, d.Person))
		require.NoError(t, err)

		row := BellRow{Newest: d}
		require.Equal(t, m.Title, row.Heading())
		require.NotEmpty(t, row.Notes()[0], kind)
		require.NotRegexp(t, "金晓岚|XW-QJ|请年休假", row.Notes()[0], kind)
	}
}
