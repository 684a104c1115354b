package flow_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func flawCodes(flaws []flow.Flaw) (codes []string) {
	for _, f := range flaws {
		codes = append(codes, f.Code)
	}
	return codes
}

func TestASystemReportsAndPeopleDecide(t *testing.T) {
	t.Parallel()
	const (
		accept  = "{name: accept, ask: {title: 受理, $ASK, answers: [{answer: done, label: 受理}]}}"
		approve = "{name: approve, ask: {title: 审批, $ASK, answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, then: refused}]}}"
		done    = "{name: done, end: {state: completed, text: 已办结}}"
		refused = "{name: refused, end: {state: rejected, text: 没有办成}}"
	)

	result := func(more string) string {
		return "{name: result, ask: {$SYSTEM, answers: [{answer: a, label: 已办好" + more + "}}"
	}
	for name, test := range map[string]struct {
		lines []string
		flaw  string
	}{
		"a result completes": {[]string{result("}]"), done}, ""},
		"a result after an approval": {
			[]string{approve, result("}, {answer: b, label: 办不了, then: approve}]"), done, refused},
			"",
		},
		"facts before an approval": {
			[]string{result("}, {answer: b, label: 查无此人}]"), approve, done, refused},
			"",
		},
		"a failed order goes to a clerk": {
			[]string{accept, result("}, {answer: b, label: 办不了, then: accept}]"), done},
			"",
		},
		"it agrees": {
			[]string{accept, result("}, {answer: b, label: 审核通过}]"), done},
			"system.decides",
		},
		"it refuses": {
			[]string{accept, result("}, {answer: b, label: 不符合, then: refused}]"), done, refused},
			"system.decides",
		},
		"it skips the approval": {
			[]string{accept, result(", then: done}, {answer: b, label: 存疑}]"), approve, done, refused},
			"system.decides",
		},
		"a condition skips it": {
			[]string{
				accept,
				result("}, {answer: b, label: 存疑}]"),
				"{when: [{of: result, is: [a]}], go: done}",
				approve,
				done,
				refused,
			},
			"system.decides",
		},
		"nobody handles the case": {
			[]string{result(", then: done}, {answer: b, label: 存疑}]"), accept, done},
			"system.decides",
		},
		"it starts the execution": {[]string{result("}]"), "{phase: 已批准}", accept, done}, "system.decides"},
		"silence passes the decision to it": {
			[]string{
				strings.Replace(approve, "$ASK", "$ASK, silence: next", 1),
				result("}, {answer: b, label: 办了一部分}]"),
				done,
				refused,
			},
			"silence",
		},
		"it returns the case": {[]string{accept, result("}], back: [accept]"), done}, "system.stage"},
		"it pays":             {[]string{accept, result(", pays: true}]"), done}, "system.stage"},
	} {
		flaws := flawCodes(checker.Check(flowtest.SystemOrder(t, test.lines...)).Flaws)
		if test.flaw == "" {
			require.Empty(t, flaws, name)
		} else {
			require.Contains(t, flaws, test.flaw, name)
		}
	}
}

func TestACallSendsPrivateFieldsOnlyByChoice(t *testing.T) {
	t.Parallel()
	calling := func(fields string) *flow.Definition {
		return flowtest.SystemOrder(t,
			"{name: send, call: {title: 派单, connection: 平台, who: {role: street.office, at: streets}, "+fields+"}}",
			"{name: result, ask: {$SYSTEM, answers: [{answer: a, label: 已办好}]}}",
			"{end: {state: completed, text: 已办结}}",
		)
	}

	for fields, flaws := range map[string][]string{
		"fields: [matter], private: [phone]": nil,
		"fields: [matter, phone]":            {"call.private"},
		"fields: [photo]":                    {"call.field"},
		"fields: [nothing]":                  {"call.field"},
		"fields: [matter, matter]":           {"call.field"},
	} {
		require.Equal(t, flaws, flawCodes(checker.Check(calling(fields)).Flaws), fields)
	}

	d := calling("fields: [matter], private: [phone]")
	require.Equal(t, "派单：将办件编号和「事项」，连同保密的「电话」发送至「平台」", d.Words()[0].Text)
	require.NotContains(t, d.UsedNames(), "phone")
	require.Empty(t, checker.CheckConnections(d, []flow.Connection{{Name: "平台", Sends: true, Answers: true}}))
	require.Equal(t, []string{"connection.address", "connection.account"},
		flawCodes(checker.CheckConnections(d, []flow.Connection{{Name: "平台"}})))
}

func TestASystemTakesNoStageThatTheLawFixes(t *testing.T) {
	t.Parallel()
	d := library.Template("deliberation")
	require.Empty(t, checker.CheckLaw(d))
	d.Stage(
		slicex.Locate(d.Form, func(f flow.Field) bool { return f.Ahead != nil && f.Ahead.Fixed && f.At != "" }).At,
	).System = "平台"
	require.Equal(t, []string{"fixed"}, flawCodes(checker.CheckLaw(d)))
}
