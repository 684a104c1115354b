package backupfile

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPhrases(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `^\d{5}(-\d{5}){5}$`, NewPhrase())
	require.NotEqual(t, NewPhrase(), NewPhrase())

	const phrase = "03817-55920-71406-28853-90172-46635"
	for typed, want := range map[string]string{
		"038175592071406288539017246635":         phrase,
		" ０３８１７　55920，71406－28853 90172—46635\n": phrase,
		phrase[1:]:       "",
		phrase + "1":     "",
		"O" + phrase[1:]: "",
	} {
		require.Equal(t, want, ParsePhrase(typed), typed)
	}
}
