package archive

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Sign pads no text named "a", so these are as in an archive of an earlier release.
func TestPrivateFieldsAreBlackedOutWhereverTheyStand(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`{"form":{"a":"income","income":43217  ,"family":"甲\",}乙"},"income":1}`: `{"form":{"a":"income",█},"income":1}`,
		`{"fields":{"family":[{"b":"]"},2],"rows":[{"income":3}]}}{"fields":{}}`: `{"fields":` +
			`{█"rows":[{█}]}}{"fields":{}}`,
		"\"form\": {\n  \"family\": \"\",\n  \"income\": 7\n}": "\"form\": {\n  █\n  █\n}",
		`"facts":{"income":5`: `"facts":{█`,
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

// digests matches the hashes, salts and signature of a proof.
var digests = regexp.MustCompile(`[0-9A-Za-z+/]{43,}`)

// blackedOutFiles returns the files of a redacted archive with this form and these ids of uploads, and its proof
// without the digests.
func blackedOutFiles(t *testing.T, form, sensitive string, uploads ...string) map[string]string {
	event := fmt.Sprintf(`{"seq":1,"fields":%s,"hash":"%x"}`, form, sha256.Sum256([]byte(form)))
	if len(uploads) > 0 {
		event = strings.Replace(event, `"hash"`, `"files":["`+strings.Join(uploads, `","`)+`"],"hash"`, 1)
	}
	filing, err := json.MarshalIndent(map[string]any{"form": json.RawMessage(form), "attachments": uploads}, "", "  ")
	require.NoError(t, err)
	texts := map[string][]byte{
		"a.ndjson": []byte(event),
		"a.json":   filing,
		Private:    []byte("disabled\nstory\nhousehold\nhukou\npeople.hukou\n"),
	}
	if sensitive != "" {
		texts[Sensitive] = []byte(sensitive)
	}

	a := madeOf(t, texts)
	require.JSONEq(t, event, string(a.Texts["a.ndjson"]))
	require.JSONEq(t, string(filing), string(a.Texts["a.json"]))

	require.NoError(t, a.BlackOut(nil, nil))
	a, err = sent(t, a)
	require.NoError(t, err)
	proof, err := json.Marshal(a.proof)
	require.NoError(t, err)

	files := map[string]string{proofFile: digests.ReplaceAllString(string(proof), "")}
	for name, text := range a.Texts {
		files[name] = string(text)
		require.NotRegexp(t, digests, files[name], "a guess could be tested against it")
	}
	return files
}

func TestBlackedOutArchivesDoNotDifferByPrivateValues(t *testing.T) {
	t.Parallel()
	rows := strings.Repeat(`{"who":"家人","ill":true},`, 20)
	for _, public := range []string{``, `"z":1,"applicant":"张三",`, `"applicant":"张三","people":[{"name":"甲"}],`} {
		form := func(members string) string { return "{" + strings.Trim(members, ",") + "}" }
		want := blackedOutFiles(t, form(public), "")
		require.Equal(t, public != "", strings.Contains(want["a.json"], `"applicant": "张三"`))

		// The store sorts the members of a form only if it has private ones.
		sorted := strings.Replace(public, `"z":1,"applicant":"张三"`, `"applicant":"张三","z":1`, 1)
		for _, members := range []string{
			sorted + `"disabled":false`,
			`"disabled":true,` + sorted,
			sorted + `"story":"短\",}","disabled":null`,
			sorted + `"story":"` + strings.Repeat("长", 2000) + `"`,
			sorted + `"household":[]`,
			sorted + `"household":[` + rows + `{"story":{"a":1}}]`,
			strings.Replace(public, `"甲"`, `"甲","hukou":"here"`, 1),
			strings.Replace(public, `{"name"`, `{"hukou":"elsewhere","name"`, 1),
		} {
			require.Equal(t, want, blackedOutFiles(t, form(members), ""), members)
		}
		require.Equal(t, want, blackedOutFiles(t, form(public+`"story":"李四、王五"`), "李四\n王五\n"), "private names")
		require.Equal(t, want, blackedOutFiles(t, form(public+`"story":["a","b"]`), "", "a", "b"), "uploads")
	}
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
