package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
)

func TestAVoteKeepsItsPrivacyNotice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		poll     Poll
		isFormer bool
	}{
		"not yet frozen":               {Poll{}, false},
		"frozen by an earlier release": {Poll{Frozen: true}, true},
		"frozen under the fifth":       {Poll{Frozen: true, Terms: Terms{Privacy: 5}}, false},
	} {
		require.Equal(t, c.isFormer, c.poll.HasFormerNotice(), name)

		text := personal.NoticeVersion(personal.Resident, c.poll.PrivacyVersion()).Text
		if c.isFormer {
			require.NotContains(t, text, "经办人员", name)
		} else {
			require.Contains(t, text, "经办人员", name)
		}
	}
}

func TestACorrectionKeepsThePrivacyNotice(t *testing.T) {
	t.Parallel()
	frozen := Poll{State: Preparing, Frozen: true, Terms: Terms{Privacy: 5}}
	require.Equal(t, 5, frozen.WithCorrected(Terms{Title: "更正后的名称"}).Privacy)
}
