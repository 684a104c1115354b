package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestOnlyABareAnswerRepeatsThatOfTheSystem(t *testing.T) {
	t.Parallel()
	who := &access.Principal{User: record.User{ID: "client"}, Service: &record.ServiceAccount{}}
	task := &record.Task{State: record.TaskDone, Answer: procedure.Submit, Holder: procedure.Holder{User: "client"}}
	for name, sent := range map[string]TaskAction{
		"bare": {}, "opinion": {Opinion: "已核对。"}, "fields": {Fields: json.RawMessage(`{"n":1}`)}, "day": {Happened: &HappenedInput{}},
	} {
		sent.Action = procedure.ActAnswer
		sent.Answer = procedure.Submit
		require.Equal(t, name == "bare", repeatsSystemAnswer(who, task, sent), name)
	}
}
