package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

const formWithNames = `{"boxes":[{"name":"站"},{"name":"箱","voters":["甲（001）","乙"]}]}`

func boxVoters() []procedure.RollNames {
	return []procedure.RollNames{{Table: "boxes", Column: "voters", Count: "n", Codes: []string{"box"}}}
}

func TestWithheldNamesAreRestored(t *testing.T) {
	t.Parallel()
	shown := string(withoutNames([]byte(formWithNames), boxVoters()))
	require.JSONEq(t, `{"boxes":[{"name":"站"},{"name":"箱","n":2}]}`, shown)
	for name, c := range map[string]struct{ sent, want string }{
		"as shown":       {shown, formWithNames},
		"with the names": {formWithNames, formWithNames},
		"moved": {
			`{"boxes":[{"name":"箱","n":3},{"name":"新"}]}`,
			`{"boxes":[{"name":"箱","n":3,"voters":["甲（001）","乙"]},{"name":"新"}]}`,
		},
		"renamed": {
			`{"boxes":[{"name":"站"},{"name":"东","n":2}]}`,
			`{"boxes":[{"name":"站"},{"name":"东","voters":["甲（001）","乙"]}]}`,
		},
		"one more": {
			`{"boxes":[{"name":"箱","voters":["丙"]}]}`,
			`{"boxes":[{"name":"箱","voters":["甲（001）","乙","丙"]}]}`,
		},
		"removed":    {`{"boxes":[{"name":"站"}]}`, `{"boxes":[{"name":"站"}]}`},
		"replaced":   {`{"boxes":[{"name":"站"},{"name":"新"}]}`, `{"boxes":[{"name":"站"},{"name":"新"}]}`},
		"empty rows": {`{"boxes":[null,null]}`, `{"boxes":[null,null]}`},
		"no table":   {`{"boxes":7}`, `{"boxes":7}`},
	} {
		require.JSONEq(t, c.want, string(RestoreNames([]byte(formWithNames), []byte(c.sent), boxVoters())), name)
	}
}

func TestFindingsQuoteNoWithheldName(t *testing.T) {
	t.Parallel()
	found := []procedure.Finding{
		{Code: "box", Message: "名单上没有甲"},
		{Code: "box", Message: "名单上没有丙"},
		{Code: "staff", Message: "甲是候选人"},
	}
	masked := Loaded{Withheld: procedure.Withheld{Names: boxVoters()}}.MaskNames(found, []byte(formWithNames))
	require.NotContains(t, masked[0].Message, "甲")
	require.Equal(t, found[1:], masked[1:])
}
