package events

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

var dottedName = regexp.MustCompile("`([a-z_.]+)`")

// feedTypes returns the types that a subscriber can receive.
func feedTypes() []string {
	types := []string{string(Ping), string(record.Restored)}
	for _, kind := range Kinds() {
		types = append(types, string(kind.Type))
	}
	return types
}

func readDoc(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile("../../docs/" + page)
	require.NoError(t, err)
	return string(text)
}

func TestTheDocsListExactlyTheTypesOfTheFeed(t *testing.T) {
	t.Parallel()
	for _, page := range []string{"api.md", "handbook/systems.md", "../server/http_reference.yaml"} {
		_, table, found := strings.Cut(readDoc(t, page), "| `type` |")
		require.True(t, found, page)
		table, _, _ = strings.Cut(table, "\n\n")
		var listed []string
		for _, row := range strings.Split(table, "\n")[1:] {
			for _, m := range dottedName.FindAllStringSubmatch(strings.Split(row, "|")[1], -1) {
				listed = append(listed, m[1])
			}
		}
		require.ElementsMatch(t, feedTypes(), listed, page)
	}
}

// announcement matches the names that follow the word for "event" or "receive".
var announcement = regexp.MustCompile("(?:事件|接收|收到)(?:[ 、和]*`[a-z_]+\\.[a-z_]+`)+")

func TestThePageForClientsAnnouncesOnlyTypesOfTheFeed(t *testing.T) {
	t.Parallel()
	var announced []string
	for _, phrase := range announcement.FindAllString(readDoc(t, "handbook/clients.md"), -1) {
		for _, m := range dottedName.FindAllStringSubmatch(phrase, -1) {
			announced = append(announced, m[1])
		}
	}
	require.NotEmpty(t, announced)
	require.Subset(t, feedTypes(), announced)
}
