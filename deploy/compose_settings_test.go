package deploy_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/stretchr/testify/require"
)

// What the handbook says to write into .env reaches the programs and their images.
func TestSettingsOfDotEnvArePassed(t *testing.T) {
	t.Parallel()
	both := []string{"GONGZHI_WORKER_VERSIONS", "GONGZHI_SMS_FILE", "GONGZHI_SMS_DIR", "GONGZHI_PUBLIC_URL"}
	passed := map[string][]string{"worker": both, "server": append(both, "GONGZHI_BACKUP_ALERT_HOURS"), "backup": {"GONGZHI_BACKUP_PASSPHRASE_FILE"}}
	env := []string{"VERSION=1.2", "GONGZHI_PORT=8080-8081", "COMPOSE_PROJECT_NAME=gongzhi2"}
	for _, names := range passed {
		for _, name := range names {
			env = append(env, name+"=given")
		}
	}
	options, err := cli.NewProjectOptions([]string{composeFile}, cli.WithWorkingDirectory(".."), cli.WithEnv(env), cli.WithProfiles([]string{"backup"}))
	require.NoError(t, err)
	project, err := options.LoadProject(t.Context())
	require.NoError(t, err)
	for name, names := range passed {
		service := project.Services[name]
		for _, setting := range names {
			require.Equal(t, "given", deref(service.Environment[setting]), "%s of %s", setting, name)
		}
		require.Equal(t, "1.2", deref(service.Build.Args["VERSION"]), name)
		require.True(t, strings.HasSuffix(service.Image, ":1.2"), service.Image)
		require.True(t, grants(service, "gongzhi_ballot_key") && grants(service, "gongzhi_payload_key"), name)
	}
	require.Equal(t, "8080-8081", project.Services["server"].Ports[0].Published)
	require.Equal(t, "gongzhi2_postgres", project.Volumes["postgres"].Name, "a restore under another project name has volumes of its own")
}

// The handbook's restore copies the checkpoints from the former project's volume to where the server reads them.
func TestRestoreKeepsTheCheckpoints(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../docs/handbook/backup.md")
	require.NoError(t, err)
	m := regexp.MustCompile(`run --rm --no-deps -v (\S+):/former:ro (\S+) cp -a /former/\. (\S+)/\n`).FindStringSubmatch(string(page))
	require.NotNil(t, m)
	project := load(t, composeFile)
	require.Equal(t, project.Volumes["checkpoints"].Name, m[1])
	require.Equal(t, deref(project.Services[m[2]].Environment["GONGZHI_CHECKPOINT_DIR"]), m[3])
}
