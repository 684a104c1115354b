package money_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func publish(t *testing.T, d *flow.Definition) procedure.Procedure {
	t.Helper()
	published, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	return published.Procedure
}

func TestFindCaseAmount(t *testing.T) {
	t.Parallel()
	const none = -1
	for _, c := range []struct {
		kind, form string
		fen        int64
		partOf     string
	}{
		{kind: "admission", form: `{"fen":500,"communities":["a","b","c"]}`, fen: 1500},
		{kind: "admission", form: `{"fen":0,"communities":["a"]}`, fen: 0},
		{kind: "admission", form: `{"communities":["a"]}`, fen: none},
		{kind: "small-purchase", form: `{"amount":900}`, fen: 900},
		{kind: "small-purchase", form: `{"amount":900,"final":850}`, fen: 850},
		{kind: "purchase", form: `{"budget":700,"ceiling":600}`, fen: 700},
		{kind: "purchase", form: `{"budget":300,"origin":{"case":"CG-1","lot":2}}`, fen: 300, partOf: "CG-1"},
		{kind: "purchase", form: `{"budget":300,"origin":{"case":"CG-1","lot":2,"year":2}}`, fen: 300},
		{kind: "grant", form: `{"budget":800}`, fen: 800},
		{kind: "grant-project", form: `{"fen":200,"first":100,"call":"CT-1"}`, fen: 200, partOf: "CT-1"},
		{kind: "consent", form: `{"budget":800}`, fen: none},
		{kind: "claim", form: `{"total":120}`, fen: 120},
		{kind: "fund", form: `{"quota":9000}`, fen: none},
		{kind: "relief", form: `{"asked":900,"advanced":200}`, fen: none},
		{kind: "relief", form: `{"amount":600,"remainder":600}`, fen: 600},
		{kind: "allowance", form: `{"amount":100}`, fen: none},
		{kind: "leave", form: `{}`, fen: none},
	} {
		p, isBuiltIn := catalog.Find(procedure.Kind(c.kind))
		if !isBuiltIn {
			p = publish(t, library.Template(c.kind))
		}

		amount := money.FindCaseAmount(p, procedure.Running, nil, json.RawMessage(c.form))
		if c.fen == none {
			require.Nil(t, amount, c)
			continue
		}
		require.NotNil(t, amount, c)
		require.Equal(t, c.fen, amount.Fen, c)
		require.Equal(t, c.partOf, amount.PartOf, c)
		require.NotRegexp(t, "^[a-z]*$", amount.Title, "the procedure has the field")
	}
}

func TestALimitStandsOnlyUntilAPaymentIsKnown(t *testing.T) {
	t.Parallel()
	p := publish(t, library.Template("relief"))
	for _, stage := range p.Stages {
		if stage.Pays != nil {
			stage.Pays.Limit = "asked"
		}
	}

	for _, c := range []struct {
		state  procedure.CaseState
		form   string
		paidIn []string
		fen    int64 // 0: no amount
	}{
		{state: procedure.Running, form: `{"asked":900}`, fen: 900},
		{state: procedure.Rejected, form: `{"asked":900}`, fen: 900},
		{state: procedure.Completed, form: `{"asked":900}`},
		{state: procedure.Running, form: `{"asked":900,"advanced":200}`},
		{state: procedure.Completed, form: `{"asked":900,"advanced":200}`, paidIn: []string{"advance"}, fen: 200},
		{state: procedure.Rejected, form: `{"asked":900,"remainder":600}`},
		{state: procedure.Running, form: `{"asked":900,"remainder":600}`, fen: 600},
	} {
		amount := money.FindCaseAmount(p, c.state, c.paidIn, json.RawMessage(c.form))
		if c.fen == 0 {
			require.Nil(t, amount, c)
			continue
		}
		require.NotNil(t, amount, c)
		require.Equal(t, c.fen, amount.Fen, c)
	}
}

func TestAlternativeAmountsAreNotAdded(t *testing.T) {
	t.Parallel()
	p := publish(t, library.Template("relief"))
	paying := slicex.FilterMap(p.Stages, func(s procedure.Stage) (string, bool) { return s.Name, s.Pays != nil })
	require.Len(t, paying, 2)
	both := json.RawMessage(`{"advanced":200,"remainder":600}`)

	require.Nil(t, money.FindCaseAmount(p, procedure.Running, nil, both))
	require.Nil(t, money.FindCaseAmount(p, procedure.Rejected, nil, both))
	require.EqualValues(t, 600, money.FindCaseAmount(p, procedure.Completed, paying[1:], both).Fen)
	require.EqualValues(t, 800, money.FindCaseAmount(p, procedure.Completed, paying, both).Fen)
}

func TestAPrivateAmountIsNotListed(t *testing.T) {
	t.Parallel()
	for _, private := range []string{"total", "receipts"} {
		d := library.Template("claim")
		d.Field(private).Only = []string{"pay"}
		amount := money.FindCaseAmount(publish(t, d), procedure.Running, nil, json.RawMessage(`{"total":120}`))
		require.Nil(t, amount, private)
	}
}
