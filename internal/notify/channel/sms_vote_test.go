package channel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
)

func TestAliyunRemindsVotersOnlyWithItsTemplate(t *testing.T) {
	t.Parallel()
	require.True(t, CloudSMSConfig{Provider: "mas"}.RemindsVoters())
	require.False(t, CloudSMSConfig{Provider: "aliyun"}.RemindsVoters())

	c := CloudSMSConfig{Provider: "aliyun", URL: "https://sms.example", Vote: "SMS_4"}
	require.True(t, c.RemindsVoters())

	parcel := notify.Parcel{Kind: notify.RemindVoter, Reminder: &notify.VoterReminder{Title: "外墙改造"}}
	r, err := aliyun{c, time.Now}.newRequest(t.Context(), "13800000000", parcel) // the request is not sent
	require.NoError(t, err)
	require.Equal(t, "SMS_4", r.URL.Query().Get("TemplateCode"))
	require.Contains(t, r.URL.Query().Get("TemplateParam"), `"title":"外墙改造"`)
}
