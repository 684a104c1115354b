package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

func TestOnlyTheApplicantReadsTheReasonAndOnlyInTheApp(t *testing.T) {
	t.Parallel()
	m := notify.Message{Kind: notify.Closed, To: procedure.Holder{User: "sun"}, Refusal: "理由：人手不够。"}
	choice := notify.DefaultChoice()
	choice.Follow, choice.Address = true, "sun@example.org"
	tick := notify.Tick{Channels: []notify.Channel{notify.Mail}}
	textsFor := func(user string) []string {
		list := notify.FanOut(m, notify.Person{User: user}, choice, notify.DefaultRoute(m.Kind), notify.Letter{}, tick)
		return procedure.Map(list, func(d notify.Delivery) string { return d.Text })
	}
	const hint = "理由请打开办件查看。"
	require.Equal(t, []string{m.Refusal, hint}, textsFor("sun"))
	require.Equal(t, []string{hint, hint}, textsFor("deputy"))
}
