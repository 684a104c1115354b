package docs_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// forEachReadme runs check on the text of the English and of the Chinese README.
func forEachReadme(t *testing.T, check func(t *testing.T, text string)) {
	t.Helper()
	for _, name := range []string{"README.md", "README.zh-CN.md"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile("../" + name)
			require.NoError(t, err)
			check(t, string(text))
		})
	}
}

func TestTheReadmesBeginWithTheMainProceduresAndParts(t *testing.T) {
	t.Parallel()
	terms := []string{"两委换届选举", "社区工作准入", "政府购买服务", "75", "Temporal", "GORM", "Gin", "PostgreSQL"}
	forEachReadme(t, func(t *testing.T, text string) {
		firstLines := strings.Join(strings.Split(text, "\n")[:10], "\n")
		for _, term := range terms {
			assert.Contains(t, firstLines, term)
		}
	})
}

var activityCall = regexp.MustCompile(`c\.Write\("[^"]+", \w+\.(\w+),`)

// TestTheReadmesFollowOneCallToGORM checks that the last three excerpts belong together: a workflow's call, the
// activity that it names, and a statement in the store's method of that name. TestDocsNameWhatExists compares each
// excerpt with its file.
func TestTheReadmesFollowOneCallToGORM(t *testing.T) {
	t.Parallel()
	forEachReadme(t, func(t *testing.T, text string) {
		excerpts := findExcerpts(text)
		require.GreaterOrEqual(t, len(excerpts), 3)
		chain := excerpts[len(excerpts)-3:]

		call := activityCall.FindStringSubmatch(chain[0].text)
		require.NotNil(t, call, "the first excerpt calls an activity")
		method := call[1] + "("

		activity := chain[1].text
		assert.Contains(t, activity, "*Activities) "+method)
		assert.Contains(t, activity, "a.Store."+method)

		statement := chain[2]
		source, err := os.ReadFile("../" + statement.file)
		require.NoError(t, err)
		_, body, found := strings.Cut(string(source), "*Writer) "+method)
		require.True(t, found, "the store has a method with the activity's name")
		body, _, _ = strings.Cut(body, "\n}\n")
		assert.Contains(t, statement.text, "gorm.DB")
		assert.Contains(t, space.ReplaceAllString(body, ""), space.ReplaceAllString(statement.text, ""))
	})
}
