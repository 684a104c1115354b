package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// testFoldCorrected: a corrected application (补正) is the one in force, under its new name, everywhere; the first
// stays as it was filed, and a rebuild finds the same.
func testFoldCorrected(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	ctx := t.Context()
	filed, _, err := bundle.StartCase(ctx, storetest.Filing("start"))
	require.NoError(t, err)
	say := func(id, opinion, fields string) {
		c := newAnswer(id, filed.Case, storetest.Initiator, opinion)
		c.Fields = json.RawMessage(fields)
		storetest.Submit(t, bundle, c)
	}
	say("back", "依据不全", `{"disputed":["a"]}`)
	say("again", "已补依据", `{"b":3,"a":"普查表"}`)
	for asOf, want := range map[procedure.AsOf]string{ // an activity reads what is not on record yet
		{}:                                      `{"a":"统计表","b":2}`,
		{Case: filed.Case, Command: "again"}:    `{"a":"普查表","b":3}`,
		{Case: "another", Command: "again"}:     `{"a":"统计表","b":2}`,
		{Case: filed.Case, Command: "forecast"}: `{"a":"统计表","b":2}`,
	} {
		f, err := bundle.CaseFiling(asOf.Context(ctx), filed.Case)
		require.NoError(t, err)
		require.Equal(t, want, string(f.Form))
		form, err := bundle.CaseForm(asOf.Context(ctx), filed.Case)
		require.NoError(t, err)
		require.Equal(t, want, string(form))
	}
	s := storetest.NewScript(filed.Case)
	s.Add(procedure.TaskAnswered, storetest.Officer, "back", storetest.Answered(s.Task(storetest.Office, 3)))
	s.Add(procedure.CaseCopied, storetest.Officer, "", procedure.Copied{Copy: "c1", To: storetest.Bureau})
	corrected := storetest.Answered(s.Task(storetest.Office, 3))
	corrected.Amends = &procedure.Amends{Version: 2, Title: "养老服务普查表"}
	s.Add(procedure.TaskAnswered, storetest.Initiator, "again", corrected)
	storetest.AppendAll(t, bundle, s)

	look := func() {
		f, err := bundle.CaseFiling(ctx, filed.Case)
		require.NoError(t, err)
		require.Equal(t, `{"a":"普查表","b":3}`, string(f.Form))
		require.Len(t, f.Versions, 2)
		form, err := bundle.CaseForm(ctx, filed.Case)
		require.NoError(t, err)
		require.Equal(t, f.Form, form)
		require.Equal(t, `{"a":"统计表","b":2}`, string(f.Versions[0].Form))
		require.Equal(t, f.FormHash, f.Versions[1].FormHash)
		require.NotEqual(t, f.FormHash, f.Versions[0].FormHash)
		require.Equal(t, "示例-孙一", f.Versions[1].By)

		desk, err := bundle.CaseDesk(ctx, storetest.Everything, filed.Case)
		require.NoError(t, err)
		require.Equal(t, "养老服务普查表", desk.Case.Title)
		require.Equal(t, []string{"a"}, desk.Tasks[0].Disputed)
		for _, task := range desk.Tasks {
			require.Equal(t, desk.Case.Title, task.CaseTitle)
		}

		copies, err := bundle.CaseCopies(ctx, filed.Case)
		require.NoError(t, err)
		require.Equal(t, desk.Case.Title, copies[0].CaseTitle)
		found := verifyCase(t, bundle, filed.Case)
		require.True(t, found.IsIntact(), found.Broken)
	}
	look()
	rebuild(t, bundle)
	look()
}
