package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestAWarningGoesToThoseWhoCanActOnIt(t *testing.T) {
	t.Parallel()
	d := CaseDetail{Case: record.Case{State: procedure.Running}}
	d.Filing.Warnings = []procedure.Finding{{Code: "no_list"}, {Code: "no_contact"}, {Code: "unfunded"}}
	only := map[string][]string{"no_list": {"review"}, "no_contact": nil}
	codesAt := func(stage string) []string {
		task := record.Task{Stage: stage, Options: make([]procedure.Option, 2)}
		found := listWarnings(&d, task, procedure.Stage{Name: stage}, only)
		return slicex.Map(found, func(f procedure.Finding) string { return f.Code })
	}
	require.Equal(t, []string{"no_list", "unfunded"}, codesAt("review"))
	require.Equal(t, []string{"unfunded"}, codesAt("hearing"))
}

func TestAStoredDoubtGoesToThoseWhoCanActOnIt(t *testing.T) {
	t.Parallel()
	d := CaseDetail{Warnings: []AnswerDoubt{{Code: "offer"}, {Code: "unnamed"}, {Code: "signed", Irregular: true}}}
	only := hook.WarnedStages{"offer": {"evaluation"}, "signed": {"notice"}}
	codesAt := func(name string, answers ...procedure.Answer) []string {
		stage := procedure.Stage{Name: name}
		for _, answer := range answers {
			stage.Options = append(stage.Options, procedure.Option{Answer: answer, Effect: procedure.Forward})
		}
		return slicex.Map(
			listWarnings(&d, record.Task{}, stage, only),
			func(f procedure.Finding) string { return f.Code },
		)
	}

	require.Equal(t, []string{"offer"}, codesAt("evaluation", procedure.Agree))
	require.Empty(t, codesAt("notice", procedure.Agree))
	require.Equal(t, []string{"unnamed", "signed"}, codesAt("approval", procedure.Agree, procedure.Object))
	require.Equal(t, []string{"unnamed", "signed"}, codesAt("payment", procedure.Paid))
}

func TestAFormShowsALimitedWarningOnlyWhereItsFieldCanBeWritten(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.Stage("review").Editing = procedure.Editing{EditsForm: true, Writes: []string{"phone"}}
	var found procedure.Findings
	found.Warn("limited", "amount", "read-only")
	found.Warn("limited", "phone", "writable")
	found.Warn("free", "amount", "not limited")
	found.Doubt("limited", "amount", "stored")
	found.Block("limited", "amount", "blocking")

	kept := dropOthersWarnings(found, w.Grant, "review", hook.WarnedStages{"limited": {"decide"}})

	require.Equal(t, []string{"writable", "not limited", "stored", "blocking"},
		slicex.Map(kept, func(f procedure.Finding) string { return f.Message }))
}

func TestADerivedBriefHasTheApplicationAndWhatIsNewToTheHolder(t *testing.T) {
	t.Parallel()
	loaded := Loaded{
		Proc: procedure.Procedure{
			Schema: []byte(`{"properties":{"what":{},"visit":{},"cost":{}}}`),
			Stages: []procedure.Stage{
				{Name: "visit", Editing: procedure.Editing{Asks: []string{"visit"}}},
				{Name: "cost", Editing: procedure.Editing{Asks: []string{"cost"}}},
			},
		},
	}

	filing := FilingView{Form: []byte(`{"what":"a","visit":"b","cost":3}`)}
	filing.Versions = []record.FormVersion{
		{Form: []byte(`{"what":"a"}`)},
		{Seq: 5, Form: []byte(`{"what":"a","visit":"b"}`)},
		{Seq: 9, Form: filing.Form},
	}
	require.Equal(t, []string{"cost", "visit", "what"}, loaded.listUnseenFields(filing, 0))
	require.Equal(t, []string{"cost", "what"}, loaded.listUnseenFields(filing, 5))
}
