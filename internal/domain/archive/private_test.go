package archive

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPrivateFieldsAreBlackedOutWhole(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"form":{"a":"income","income":43217,"family":"甲\",}乙"},"income":1}`: `{"form":` +
			`{"a":"income","income":█,"family":█},"income":1}`,
		`{"fields":{"family":[{"b":"]"},2],"rows":[{"income":3}]}}{"fields":{}}`: `{"fields":` +
			`{"family":█,"rows":[{"income":█}]}}{"fields":{}}`,
		"\"form\": {\n  \"family\": \"\",\n  \"income\": 7\n}": "\"form\": {\n  \"family\": █,\n  \"income\": █\n}",
		`"facts":{"income":5`: `"facts":{"income":█`,
	} {
		a := madeOf(t, map[string][]byte{"a": []byte(text), Private: []byte("family\nincome\n")})
		for range 2 {
			require.NoError(t, a.BlackOut(nil, nil))
			got, err := sent(t, a)
			require.NoError(t, err)
			require.Equal(t, want, regexp.MustCompile("█+").ReplaceAllString(string(got.Texts["a"]), "█"))
		}
	}
}

func TestABlackedOutChoiceIsNotToldByItsLength(t *testing.T) {
	t.Parallel()
	blackedOut := func(form string) string {
		a := madeOf(t, map[string][]byte{"a": []byte(form), Private: []byte("disabled\nhukou\n")})
		require.JSONEq(t, form, string(a.Texts["a"]))
		require.NoError(t, a.BlackOut(nil, nil))
		return string(a.Texts["a"])
	}

	require.Equal(t,
		blackedOut(`{"form":{"disabled":true,"people":[{"name":"甲","hukou":"here"}]}}`),
		blackedOut(`{"form":{"disabled":false,"people":[{"name":"甲","hukou":"elsewhere"}]}}`))
}

func TestRepeatsOfPrivateFieldsAreBlackedOut(t *testing.T) {
	t.Parallel()
	a := madeOf(t, map[string][]byte{
		"form":  []byte(`{"form":{"name":"李病人","other":"无","matter":"临时救助"}}`),
		"trail": []byte("李病人申请临时救助，无异议"),
		Private: []byte("name\nother\n"),
	})
	for range 2 {
		require.NoError(t, a.BlackOut(nil, nil))
		got, err := sent(t, a)
		require.NoError(t, err)
		require.Equal(t, "███申请临时救助，无异议", string(got.Texts["trail"]))
	}
}
