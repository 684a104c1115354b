package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
)

func TestNoticeNumbersAreCheckedWithTheOtherSettings(t *testing.T) {
	t.Parallel()
	c := config.Config{DatabaseURL: "sqlite:/x", BallotKeyFile: "ballot.key", NoticeNumbers: "result=17"}
	require.NoError(t, CheckSettings(c, false, false))

	c.NoticeNumbers = "results=17"
	c.DatabaseURL = ""
	err := CheckSettings(c, false, false)
	require.ErrorContains(t, err, "GONGZHI_NOTICE_NUMBERS")
	require.ErrorContains(t, err, "GONGZHI_DATABASE_URL")
}
