package spreadsheet_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// TestAsk: a question keeps its ID in the next reading, whatever its row; it is listed once; only what it
// allows answers it.
func TestAsk(t *testing.T) {
	t.Parallel()
	q := spreadsheet.Question{
		Row:     3,
		Column:  "业主姓名",
		About:   "甲 乙",
		Text:    "“甲 乙”是几个人？",
		Choices: []spreadsheet.Choice{{Value: "1", Label: "一人"}, {Value: "2", Label: "两人"}},
	}
	var first spreadsheet.Interview
	_, answered := first.Ask(q)
	require.False(t, answered)
	_, _ = first.Ask(q)
	require.Len(t, first.Questions, 1)
	require.Equal(t, 1, spreadsheet.CountUnanswered(first.Questions))
	id := first.Questions[0].ID

	q.Row = 7
	second := spreadsheet.Interview{Answers: map[string]string{id: "2"}}
	answer, answered := second.Ask(q)
	require.True(t, answered)
	require.Equal(t, "2", answer)
	require.Equal(t, "2", second.Questions[0].Answer)
	require.Zero(t, spreadsheet.CountUnanswered(second.Questions))

	for _, wrong := range []string{"", "3"} {
		third := spreadsheet.Interview{Answers: map[string]string{id: wrong}}
		_, answered = third.Ask(q)
		require.False(t, answered, wrong)
	}
	q.About = "甲 丙"
	_, answered = second.Ask(q)
	require.False(t, answered, "another question")
}
