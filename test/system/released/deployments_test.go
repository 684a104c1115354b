package released

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// help is what a program under test says of itself or of one of its commands.
func help(t *testing.T, words ...string) string {
	t.Helper()
	args := append(words[1:len(words):len(words)], "--help")
	out, err := systemtest.Command(context.Background(), nil, words[0], args...).CombinedOutput()
	require.NoError(t, err, "%v: %s", words, out)
	return string(out) + "\n"
}

// TestDeploymentsAgreeWithTheHelp: Compose files and manifests name only commands, flags and settings
// that the programs do.
func TestDeploymentsAgreeWithTheHelp(t *testing.T) {
	t.Parallel()
	var text string
	for _, pattern := range []string{"docker-compose.yml", "deploy/compose.*.yml", "deploy/kubernetes/*.yaml"} {
		files, _ := filepath.Glob(systemtest.Checkout + "/" + pattern)
		require.NotEmpty(t, files)
		for _, file := range files {
			text += string(filetest.Read(t, file))
		}
	}

	commands := regexp.MustCompile(`command: \[(gongzhi[^]]*)]`).FindAllStringSubmatch(text, -1)
	require.Len(t, commands, 7)
	for _, c := range commands {
		name, _, _ := strings.Cut(strings.ReplaceAll(c[1], ",", ""), " --")
		require.Contains(t, help(t, strings.Split(c[1], ", ")...), "Usage:\n  "+name)
	}

	settings := help(t, "gongzhi-server")
	// lines of .env that are withheld from a program
	text = regexp.MustCompile(`(?m)^.*: ""$`).ReplaceAllString(text, "")
	for _, s := range regexp.MustCompile(`(?m)^ +(GONGZHI_\w+?)(_FILE)?:`).FindAllStringSubmatch(text, -1) {
		require.Regexp(t, s[1]+"("+s[2]+`)?\s`, settings) // GONGZHI_SMS_FILE is a setting itself
	}
}
