package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/features/polls/pollstest"
	"gongzhi/procedure/consent"
)

// TestVotersAreToldWhoReads: the voter's page names the readers of a choice as the notice does, and says from when they read.
func TestVotersAreToldWhoReads(t *testing.T) {
	t.Parallel()
	for hidden, from := range map[bool]string{true: "。截止以后，", false: "表决期间和截止以后，"} {
		w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Hidden = hidden })
		w.Votes("0003", ballot.No)
		told := open(w.Client(), codeOf(w, "0003")).Poll.ReadBy
		require.Contains(t, told, from+consent.ChoiceReaders)
		for login, name := range map[string]string{"director": "主任", "street": "街道", "witness": "监票人", "auditor": "审计"} {
			require.Contains(t, told, name)
			read := w.As(login).Do(http.MethodGet, pollPath+"/voters/0003/ballots", nil).Body.String()
			require.Equal(t, !hidden, strings.Contains(read, `"choice":"no"`), login)
		}
	}
}
