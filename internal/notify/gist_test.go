package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
)

func TestAGroupIsNotToldTheGist(t *testing.T) {
	t.Parallel()
	m := notify.Message{Kind: notify.Opened, Title: "请假", Gist: "丁一"}
	words, err := notify.Default(m.Kind).Parse()
	require.NoError(t, err)
	letter, err := words.Render(notify.FieldsOf(m, notify.Person{}))
	require.NoError(t, err)
	for channel, want := range map[notify.Channel]string{notify.Workplace: "新待办：请假 · 丁一", notify.Webhook: "新待办：请假"} {
		d, err := notify.Delivery{Channel: channel, Message: m, Letter: letter}.WithoutGistForGroups(words)
		require.NoError(t, err)
		require.Equal(t, want, d.Subject)
	}
}
