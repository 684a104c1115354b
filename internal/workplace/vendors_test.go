package workplace_test

import (
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/workplace"
	mock "gongzhi/test/workplacetest"
)

func TestARefusedSecretIsNotSentAgainAtOnce(t *testing.T) {
	eachVendor(t, func(t *testing.T, v *vendor) {
		v.config.Secret = "mistyped"
		app := v.app(t)
		for _, c := range []struct {
			later time.Duration
			asked int
		}{{0, 1}, {9 * time.Minute, 1}, {time.Minute, 2}} {
			v.after(c.later)
			_, err := app.Roots(t.Context())
			require.ErrorContains(t, err, "GONGZHI_WORKPLACE_SECRET")
			require.Equal(t, c.asked, v.Now().BadSecrets)
		}
	})
}

func TestCodesThatAreNoMessagesFault(t *testing.T) {
	eachVendor(t, func(t *testing.T, v *vendor) {
		codes := map[string]map[int]workplace.Class{
			mock.WeCom: {
				301002: workplace.Setup,
				50003:  workplace.Setup,
				60031:  workplace.Setup,
				48006:  workplace.Setup,
				45036:  workplace.Busy,
			},
			mock.DingTalk: {
				70003: workplace.Setup,
				70004: workplace.Setup,
				90001: workplace.Down,
				90006: workplace.Down,
				40079: workplace.NoMember,
			},
		}
		for code, want := range codes[v.config.Vendor] {
			v.fail(mock.Faults{Code: code})
			_, err := v.app(t).Send(t.Context(), "Li", card)
			require.Error(t, err)
			require.Equal(t, want, workplace.ClassOf(err), code)
		}
	})
}

func TestTheAgentIdIsCheckedWithoutAMessage(t *testing.T) {
	t.Parallel()
	v := newVendor(t, mock.WeCom)
	require.NoError(t, v.app(t).(workplace.AgentChecker).CheckAgent(t.Context()))
	v.config.AgentID = "7"
	require.ErrorContains(t, v.app(t).(workplace.AgentChecker).CheckAgent(t.Context()), "GONGZHI_WORKPLACE_AGENT_ID")
}

func TestDingTalkShowsATaskOnceAndOpensItInTheClient(t *testing.T) {
	t.Parallel()
	v := newVendor(t, mock.DingTalk)
	app, long := v.app(t), card
	long.Text = "一\n二\n\n三\n四\n五"
	_, err := app.Send(t.Context(), "Li", long)
	require.NoError(t, err)
	_, err = app.(workplace.TodoList).CreateTodo(t.Context(), workplace.Todo{
		Source:  "s",
		Subject: "会审",
		Owner:   "union-Li",
		Link:    card.Link,
	})
	require.NoError(t, err)

	message, todo := v.Now().Messages[0], v.Now().Todos[0]
	require.Equal(t, "一\n二\n三\n另有 2 行，请打开查看 · 9月1日", message.Text)
	require.False(t, todo.Announced)
	inClient := "dingtalk://dingtalkclient/action/openapp?corpid=corp0001&container_type=work_platform&app_id=0_1000002" +
		"&redirect_type=jump&redirect_url=" + url.QueryEscape(card.Link)
	require.Equal(t, []string{inClient, inClient}, []string{message.DesktopLink, todo.DesktopLink})
}
