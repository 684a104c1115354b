package deploy_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
)

// loadWithDotEnv loads docker-compose.yml and overrides in a folder whose .env has the lines of new-secrets and
// then the given ones.
func loadWithDotEnv(t *testing.T, lines []string, overrides ...string) *types.Project {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, ".env")
	require.NoError(t, exec.Command("./new-secrets", file).Run())
	secrets, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, append(secrets, strings.Join(lines, "\n")...), 0o600))
	options, err := cli.NewProjectOptions(append([]string{composeFile}, overrides...),
		cli.WithWorkingDirectory(dir), cli.WithEnvFiles(file), cli.WithDotEnv, cli.WithProfiles([]string{"backup"}))
	require.NoError(t, err)
	project, err := options.LoadProject(t.Context())
	require.NoError(t, err)
	return project
}

// settingsOf returns what the program of a service reads. Its secrets become files, as Compose makes them.
func settingsOf(t *testing.T, project *types.Project, name string) config.Config {
	t.Helper()
	service, dir := project.Services[name], t.TempDir()
	for _, secret := range service.Secrets {
		value, given := project.Environment[project.Secrets[secret.Source].Environment]
		require.True(t, given, "Compose starts nothing without %s", secret.Source)
		require.NoError(t, os.WriteFile(filepath.Join(dir, secret.Source), []byte(value), 0o600))
	}
	cfg, err := config.Load(func(name string) string {
		return strings.Replace(deref(service.Environment[name]), "/run/secrets", dir, 1)
	})
	require.NoError(t, err, name)
	return cfg
}

func TestEverySettingOfDotEnvReachesTheServer(t *testing.T) {
	t.Parallel()
	fixed := []string{
		"GONGZHI_DATABASE_URL", "GONGZHI_PAYLOAD_KEY", "GONGZHI_BALLOT_KEY", "GONGZHI_LISTEN", "GONGZHI_METRICS_LISTEN",
		"GONGZHI_TEMPORAL_ADDRESS", "GONGZHI_TEMPORAL_NAMESPACE", "GONGZHI_TEMPORAL_DATABASE_URL",
		"GONGZHI_TEMPORAL_VISIBILITY_URL", "GONGZHI_CHECKPOINT_DIR", "GONGZHI_BACKUP_PASSPHRASE",
	}

	names := append(config.Variables(), "HTTPS_PROXY", "NO_PROXY", "SSL_CERT_FILE", "AWS_ACCESS_KEY_ID",
		"OTEL_EXPORTER_OTLP_ENDPOINT")
	var lines []string
	for _, name := range names {
		lines = append(lines, name+"=given")
	}

	server := loadWithDotEnv(t, lines).Services["server"]
	for _, name := range names {
		require.Equal(t, !slices.Contains(fixed, name), deref(server.Environment[name]) == "given", name)
	}
}

// everyChannel are the lines of a district that uses mail, text messages, a workplace app, single sign-on
// and an object store.
var everyChannel = []string{
	"GONGZHI_PUBLIC_URL=https://gongzhi.example.cn",
	"GONGZHI_PLAIN_HTTP=no",
	"GONGZHI_TRUSTED_PROXIES=172.16.0.0/12",
	"GONGZHI_SMTP_ADDRESS=mail.example.cn:587",
	"GONGZHI_SMTP_FROM=共治 <a@example.cn>",
	"GONGZHI_SMTP_USER=a",
	"GONGZHI_SMTP_PASSWORD=secret-mail",
	"GONGZHI_SMS_PROVIDER=mas",
	"GONGZHI_SMS_URL=https://mas.example.cn/sms/submit",
	"GONGZHI_SMS_COMPANY=c",
	"GONGZHI_SMS_ACCOUNT=a",
	"GONGZHI_SMS_SIGN=s",
	"GONGZHI_SMS_SECRET=secret-sms",
	"GONGZHI_WORKPLACE=wecom",
	"GONGZHI_WORKPLACE_CORP_ID=c",
	"GONGZHI_WORKPLACE_AGENT_ID=1",
	"GONGZHI_WORKPLACE_SECRET=secret-app",
	"GONGZHI_OIDC_ISSUER=https://sso.example.cn",
	"GONGZHI_OIDC_CLIENT_ID=g",
	"GONGZHI_OIDC_CLIENT_SECRET=secret-sso",
	"GONGZHI_BLOB_URL=s3://files",
	"AWS_SECRET_ACCESS_KEY=secret-s3",
	"GONGZHI_BACKUP_PASSPHRASE=secret-of-the-backups",
}

func TestProgramsAcceptTheirSettingsWithAndWithoutOverrides(t *testing.T) {
	t.Parallel()
	for _, overrides := range [][]string{
		nil,
		{notifyFile, "compose.sms.yml", "compose.sso.yml", "compose.workplace.yml", observeFile, consoleFile},
	} {
		project := loadWithDotEnv(t, everyChannel, overrides...)
		for _, name := range []string{"server", "worker"} {
			cfg := settingsOf(t, project, name)
			require.NoError(t, cfg.Check(name == "server", name == "worker"))
			require.Equal(t, []string{"secret-mail", "secret-sms", "secret-app"}, []string{
				cfg.SMTPPassword, cfg.SMS.Secret, cfg.Workplace.Secret,
			})
			require.Contains(t, project.Services[name].Networks, "front", "or nothing can be sent")
		}
		server := settingsOf(t, project, "server")
		require.Equal(t, "secret-sso", server.OIDC.Secret)
		require.Empty(t, server.PlainHTTP)
		require.Equal(t, "s3://files", settingsOf(t, project, "backup").BlobURL)
		require.Contains(t, project.Services["backup"].Networks, "front", "or it cannot read the object store")
	}
	require.Equal(t, "yes", settingsOf(t, loadWithDotEnv(t, nil), "server").PlainHTTP)
}

func TestAServiceGetsOnlyTheSecretsThatItNeeds(t *testing.T) {
	t.Parallel()
	want := map[string][]string{
		"server": {
			"AWS_SECRET_ACCESS_KEY", "GONGZHI_OIDC_CLIENT_SECRET", "GONGZHI_SMS_SECRET", "GONGZHI_SMTP_PASSWORD",
			"GONGZHI_WORKPLACE_SECRET",
		},
		"worker": {"GONGZHI_SMS_SECRET", "GONGZHI_SMTP_PASSWORD", "GONGZHI_WORKPLACE_SECRET"},
		"backup": {"AWS_SECRET_ACCESS_KEY", "GONGZHI_BACKUP_PASSPHRASE"},
	}

	secret := regexp.MustCompile(`^secret-|[0-9a-f]{48}`) // new-secrets writes hexadecimal ones
	for name, service := range loadWithDotEnv(t, everyChannel).Services {
		var got []string
		for key, value := range service.Environment {
			if secret.MatchString(deref(value)) {
				got = append(got, key)
			}
		}
		require.ElementsMatch(t, want[name], got, name)
	}
}

// Only the backup has the file of the passphrase mounted. Another program would refuse to start without it.
func TestOnlyTheBackupLooksForItsPassphrase(t *testing.T) {
	t.Parallel()
	project := loadWithDotEnv(t, []string{"GONGZHI_BACKUP_PASSPHRASE_FILE=/passphrase"})
	for name, service := range project.Services {
		require.Equal(t, name == "backup", deref(service.Environment["GONGZHI_BACKUP_PASSPHRASE_FILE"]) != "", name)
	}
}

func TestSettingsMayComeFromTheShell(t *testing.T) {
	t.Parallel()
	options, err := cli.NewProjectOptions([]string{composeFile}, cli.WithWorkingDirectory(t.TempDir()),
		cli.WithEnv([]string{"GONGZHI_PUBLIC_URL=given"}))
	require.NoError(t, err)
	project, err := options.LoadProject(t.Context())
	require.NoError(t, err)
	require.Equal(t, "given", deref(project.Services["worker"].Environment["GONGZHI_PUBLIC_URL"]))
}

func TestDotEnvNamesImagesPortsAndVolumes(t *testing.T) {
	t.Parallel()
	project := loadWithDotEnv(t, []string{"VERSION=1.2", "GONGZHI_PORT=8080-8081", "COMPOSE_PROJECT_NAME=gongzhi2"})
	for _, name := range []string{"migrate", "backup"} {
		require.Equal(t, "1.2", deref(project.Services[name].Build.Args["VERSION"]), name)
	}
	for _, name := range []string{"migrate", "server", "worker", "backup"} {
		require.Regexp(t, `:1\.2$`, project.Services[name].Image)
	}
	require.Equal(t, "8080-8081", project.Services["server"].Ports[0].Published)
	require.Equal(t, "gongzhi2_postgres", project.Volumes["postgres"].Name,
		"a restore under another project name has volumes of its own")
}

// The handbook's restore copies the checkpoints from the former project's volume to where the server reads them.
func TestRestoreKeepsTheCheckpoints(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../docs/handbook/cluster.md")
	require.NoError(t, err)
	m := regexp.MustCompile(`run --rm --no-deps -v (\S+):/former:ro (\S+) cp -a /former/\. (\S+)/\n`).
		FindStringSubmatch(string(page))
	require.NotNil(t, m)
	project := load(t, composeFile)
	require.Equal(t, project.Volumes["checkpoints"].Name, m[1])
	require.Equal(t, deref(project.Services[m[2]].Environment["GONGZHI_CHECKPOINT_DIR"]), m[3])
}
