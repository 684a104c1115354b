package flow_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

func TestOnlyClientsAreToldWhichAnswerConsents(t *testing.T) {
	t.Parallel()
	saysConsents := func(p procedure.Procedure) bool {
		stage, _ := p.Stage("review")
		raw, err := json.Marshal(stage.Options[0])
		require.NoError(t, err)
		return strings.Contains(string(raw), `"consents":true`)
	}

	for _, c := range []struct {
		answer   flow.Answer
		consents bool
	}{
		{flow.Answer{Answer: "granted", Label: "照准", Means: flow.MeansConsent}, true},
		{flow.Answer{Answer: procedure.Agree, Label: "已通过电话告知", Means: flow.MeansDone}, false},
		// Earlier formats declare no meanings.
		{flow.Answer{Answer: "granted", Label: "准予报销"}, true},
		{flow.Answer{Answer: procedure.Agree, Label: "照办"}, true},
		{flow.Answer{Answer: procedure.Agree, Label: "不予报销"}, false},
	} {
		d := library.Template("simple")
		d.Stage("review").Answers[0] = c.answer
		p := d.Procedure()
		p.Definition = "digest" // as when it is published
		require.Equal(t, c.consents, saysConsents(p.ForClients()), c.answer.Label)
		require.False(t, saysConsents(p), "tasks and events store these options")
	}

	for code, consents := range map[procedure.Answer]bool{
		procedure.Agree:   true,
		procedure.AgreeIf: false,
		procedure.Object:  false,
	} {
		builtIn := procedure.Procedure{
			Stages: []procedure.Stage{{Name: "review", Options: []procedure.Option{{Answer: code}}}},
		}
		require.Equal(t, consents, saysConsents(builtIn.ForClients()), code)
	}
}
