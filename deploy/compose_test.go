// Package deploy_test checks what is deployed without running Docker.
package deploy_test

import (
	"context"
	"fmt"
	"maps"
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

// settings are the variables that the programs read. Each may also be given as a file, with _FILE behind its name.
var settings = config.Variables()

// oneShots are the services that end when their work is done.
var oneShots = []string{"migrate", "temporal-namespace", "temporal-schema"}

// load reads Compose files without the .env that a developer may have.
func load(t *testing.T, files ...string) *types.Project {
	t.Helper()
	options, err := cli.NewProjectOptions(files, cli.WithWorkingDirectory(".."), cli.WithEnv(nil),
		cli.WithoutEnvironmentResolution)
	require.NoError(t, err)
	project, err := options.LoadProject(context.Background())
	require.NoError(t, err)
	return project
}

const (
	composeFile = "../docker-compose.yml"
	consoleFile = "compose.temporal-ui.yml"
	notifyFile  = "compose.notify.yml"
	observeFile = "compose.observe.yml"
)

func TestServices(t *testing.T) {
	t.Parallel()
	project := load(t, composeFile)
	require.Equal(t,
		[]string{"migrate", "postgres", "server", "temporal", "temporal-namespace", "temporal-schema", "worker"},
		slices.Sorted(maps.Keys(project.Services)))
	require.Empty(t, problems(project))
	looking := load(t, composeFile, consoleFile)
	require.Empty(t, problems(looking))
	require.Equal(t, "http://127.0.0.1:8233", deref(looking.Services["server"].Environment["GONGZHI_TEMPORAL_UI_URL"]),
		"operators find the console")
	require.NotContains(t, project.Services["server"].Environment, "GONGZHI_TEMPORAL_UI_URL",
		"where the console is closed there is no link")

	require.Empty(t, problems(load(t, composeFile, "compose.sso.yml")))
	require.Empty(t, problems(load(t, composeFile, notifyFile, "compose.sms.yml")))
	require.Empty(t, problems(load(t, composeFile, "compose.workplace.yml")))

	saving, err := project.WithProfiles([]string{"backup"})
	require.NoError(t, err)
	require.Empty(t, problems(saving))
	dockerfile, err := os.ReadFile("Dockerfile")
	require.NoError(t, err)
	require.Contains(t, string(dockerfile),
		"/library/}"+project.Services["postgres"].Image+" AS "+saving.Services["backup"].Build.Target)

	watched := load(t, composeFile, observeFile)
	require.Empty(t, problems(watched))
	require.Contains(t, watched.Services["worker"].Networks, "watch", "or nobody can ask it")
	require.Empty(t, problems(load(t, composeFile, notifyFile)))
}

// TestCommandsAreOurPrograms looks for what the containers run among the programs that the image is built with.
func TestCommandsAreOurPrograms(t *testing.T) {
	t.Parallel()
	project := load(t, composeFile)
	dockerfile, err := os.ReadFile("Dockerfile")
	require.NoError(t, err)
	require.Equal(t, "deploy/Dockerfile", project.Services["migrate"].Build.Dockerfile)
	for name, want := range map[string][]string{
		"migrate": {"gongzhi-server", "migrate"}, "server": {"gongzhi-server"}, "worker": {"gongzhi-worker"},
	} {
		service := project.Services[name]
		require.Equal(t, want, []string(service.Command), name)
		require.Equal(t, project.Services["migrate"].Image, service.Image, name)
		require.Contains(t, string(dockerfile), "./cmd/"+want[0])
	}
}

// TestOrder says who waits for whom.
func TestOrder(t *testing.T) {
	t.Parallel()
	project := load(t, composeFile, consoleFile)
	for name, want := range map[string][]string{
		"postgres":           {},
		"temporal-schema":    {"postgres"},
		"temporal":           {"temporal-schema"},
		"temporal-namespace": {"temporal"},
		"temporal-ui":        {"temporal"},
		"migrate":            {"postgres"},
		"server":             {"migrate", "temporal-namespace"},
		"worker":             {"migrate", "temporal-namespace"},
	} {
		require.Equal(t,
			want,
			slices.AppendSeq([]string{}, slices.Values(slices.Sorted(maps.Keys(project.Services[name].DependsOn)))),
			name,
		)
	}
}

// problems returns what is wrong with a project, so that the guards can be tried on broken ones.
func problems(project *types.Project) []string {
	var found []string
	complain := func(service, format string, args ...any) {
		found = append(found, service+": "+fmt.Sprintf(format, args...))
	}
	for name, service := range project.Services {
		for _, port := range service.Ports {
			if port.HostIP != "127.0.0.1" {
				complain(name, "port %s is published beyond loopback", port.Published)
			}
			if name != "server" && name != "temporal-ui" && name != "codec" && name != "prometheus" {
				complain(name, "publishes port %s", port.Published)
			}
		}

		if service.NetworkMode == "host" || service.Privileged {
			complain(name, "escapes its container")
		}

		switch built := builders(project, service.Image); {
		case built == 0 && !versionTag.MatchString(service.Image):
			complain(name, "image %s is not pinned", service.Image)
		case built > 1:
			complain(name, "image %s is built more than once", service.Image)
		case built == 1 && service.PullPolicy != types.PullPolicyNever:
			complain(name, "asks a registry for our own image")
		}

		for on, dependency := range service.DependsOn {
			checkDependency(project.Services[on], on, dependency, func(format string, args ...any) {
				complain(name, format, args...)
			})
		}

		for key, value := range service.Environment {
			if value != nil && *value == "" { // withholds a line of .env
				continue
			}
			if secretName.MatchString(key) && !strings.HasSuffix(key, "_FILE") {
				complain(name, "%s is a secret given as text", key)
			}
			if value != nil && literalPassword.MatchString(*value) {
				complain(name, "%s holds a password", key)
			}
			if strings.HasPrefix(key, "GONGZHI_") && !slices.Contains(settings, key) &&
				!slices.Contains(settings, strings.TrimSuffix(key, "_FILE")) {
				complain(name, "no program reads %s", key)
			}
			if file, ok := strings.CutPrefix(deref(value), "/run/secrets/"); ok && !grants(service, file) {
				complain(name, "%s names a secret that is not granted", key)
			}
		}

		if strings.HasPrefix(service.Image, "temporalio/server:") &&
			!mounted(service, deref(service.Environment["DYNAMIC_CONFIG_FILE_PATH"])) {
			complain(name, "does not start: its image holds no dynamic configuration, and none is mounted")
		}
		if service.Environment["SQL_HOST"] != nil && deref(service.Environment["SQL_PORT"]) != "5432" {
			complain(name, "does not dial PostgreSQL's port: the default of temporal-sql-tool is MySQL's")
		}
		if service.Logging == nil || service.Logging.Options["max-size"] == "" {
			complain(name, "its log has no limit")
		}

		for _, secret := range service.Secrets {
			if _, ok := project.Secrets[secret.Source]; !ok {
				complain(name, "secret %s does not exist", secret.Source)
			}
		}
	}

	for name, secret := range project.Secrets {
		if secret.Content != "" || secret.Environment == "" {
			found = append(found, "secret "+name+" must come from the environment")
		}
	}

	slices.Sort(found)
	return found
}

var (
	secretName      = regexp.MustCompile(`(?i)(passw|_pwd|secret|token|key|database_url)`)
	literalPassword = regexp.MustCompile(`://[^/@:]+:[^/@]+@`)
	versionTag      = regexp.MustCompile(`:v?\d+\.\d+(\.\d+)?(-[a-z]+)?$`)
)

// builders counts the services that build an image.
func builders(project *types.Project, image string) int {
	count := 0
	for _, service := range project.Services {
		if service.Image == image && service.Build != nil {
			count++
		}
	}
	return count
}

func checkDependency(
	service types.ServiceConfig, on string, dependency types.ServiceDependency, complain func(string, ...any),
) {
	switch dependency.Condition {
	case types.ServiceConditionHealthy:
		if service.HealthCheck == nil || service.HealthCheck.Disable || len(service.HealthCheck.Test) == 0 {
			complain("waits for the health of %s, which has no check", on)
		}
	case types.ServiceConditionCompletedSuccessfully:
		if !slices.Contains(oneShots, on) {
			complain("waits for the end of %s, which never ends", on)
		}
	default:
		complain("does not wait until %s is ready", on)
	}
}

// mounted tells whether a container finds a file at path that the image does not hold.
func mounted(service types.ServiceConfig, path string) bool {
	return slices.ContainsFunc(service.Volumes, func(v types.ServiceVolumeConfig) bool {
		inside, below := strings.CutPrefix(path, v.Target+"/")
		_, err := os.Stat(filepath.Join(v.Source, inside))
		return below && err == nil
	})
}

func grants(service types.ServiceConfig, secret string) bool {
	return slices.ContainsFunc(service.Secrets, func(s types.ServiceSecretConfig) bool { return s.Source == secret })
}

func deref(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// TestGuards breaks the file in every way that problems looks for.
func TestGuards(t *testing.T) {
	t.Parallel()
	original, err := os.ReadFile(composeFile)
	require.NoError(t, err)

	for name, test := range map[string]struct{ old, new, want string }{
		"open port": {
			old:  "- 127.0.0.1:${GONGZHI_PORT:-8080}:8080",
			new:  "- 8080:8080",
			want: "published beyond loopback",
		},
		"database port": {
			old:  "command: [postgres,",
			new:  "ports: [127.0.0.1:5432:5432]\n    command: [postgres,",
			want: "publishes port",
		},
		"password file": {
			old:  "POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password",
			new:  "POSTGRES_PASSWORD: example",
			want: "given as text",
		},
		"password in url": {
			old:  "GONGZHI_TEMPORAL_ADDRESS: temporal:7233",
			new:  "GONGZHI_TEMPORAL_ADDRESS: http://a:b@temporal",
			want: "holds a password",
		},
		"unknown setting": {old: "GONGZHI_LISTEN:", new: "GONGZHI_LISTENS:", want: "no program reads GONGZHI_LISTENS"},
		"secret withheld": {old: "secrets: [gongzhi_database_url]", new: "secrets: []", want: "not granted"},
		"endless": {
			old:  "temporal-namespace: { condition: service_completed_successfully }",
			new:  "temporal-ui: { condition: service_completed_successfully }",
			want: "never ends",
		},
		"without health": {
			old:  "temporal-namespace: { condition: service_completed_successfully }",
			new:  "temporal-ui: { condition: service_healthy }",
			want: "has no check",
		},
		"impatient": {
			old:  "postgres: { condition: service_healthy }",
			new:  "postgres: { condition: service_started }",
			want: "does not wait until postgres is ready",
		},
		"floating version": {old: "temporalio/ui:2.54.1", new: "temporalio/ui:latest", want: "not pinned"},
		"two builds": {
			old:  "command: [gongzhi-worker]",
			new:  "build: *build\n    command: [gongzhi-worker]",
			want: "built more than once",
		},
		"pulled": {old: "pull_policy: never", new: "pull_policy: missing", want: "asks a registry"},
		"secret in a file": {
			old:  "environment: POSTGRES_PASSWORD\n",
			new:  "file: ./password\n",
			want: "must come from the environment",
		},
		"measures": {
			old:  "front]\n    healthcheck",
			new:  "front]\n    ports: [127.0.0.1:9464:9464]\n    healthcheck",
			want: "publishes port",
		},
		"unnamed config": {
			old:  "DYNAMIC_CONFIG_FILE_PATH: /deploy/dynamicconfig.yaml",
			new:  "DYNAMIC_CONFIG_FILE_PATH: /deploy/dynamic.yaml",
			want: "does not start",
		},
		"unmounted config": {
			old:  "- ./deploy/temporal:/deploy:ro\n    networks: [data, engine]",
			new:  "- ./deploy/postgres:/deploy:ro\n    networks: [data, engine]",
			want: "does not start",
		},
		"default port": {old: `SQL_PORT: "5432"`, new: "", want: "does not dial PostgreSQL's port"},
		"default log":  {old: "logging: *logging", new: "", want: "log has no limit"},
		"endless log":  {old: "max-size: 100m,", new: "", want: "log has no limit"},
		"privileged": {
			old:  "command: [gongzhi-worker]",
			new:  "privileged: true\n    command: [gongzhi-worker]",
			want: "escapes",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			broken := strings.Replace(string(original), test.old, test.new, 1)
			require.NotEqual(t, string(original), broken, "the file no longer says %q", test.old)
			file := filepath.Join(t.TempDir(), "docker-compose.yml")
			require.NoError(t, os.WriteFile(file, []byte(broken), 0o600))
			require.Contains(t, strings.Join(problems(load(t, file, consoleFile)), "\n"), test.want)
		})
	}
}

// TestSecretsAreWrittenOnce runs the script that makes the passwords.
func TestSecretsAreWrittenOnce(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), ".env")
	out, err := exec.Command("./new-secrets", file).CombinedOutput()
	require.NoError(t, err, "%s", out)
	first, err := os.ReadFile(file)
	require.NoError(t, err)
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())

	given := map[string]string{}
	for line := range strings.Lines(string(first)) {
		key, value, ok := strings.Cut(strings.TrimSpace(line), "=")
		require.True(t, ok, line)
		given[key] = value
	}
	for name, secret := range load(t, composeFile).Secrets {
		require.NotEmpty(t, given[secret.Environment], "%s is not written for the secret %s", secret.Environment, name)
		require.GreaterOrEqual(t, len(given[secret.Environment]), 48)
	}
	require.Contains(t, given["GONGZHI_DATABASE_URL"], given["GONGZHI_DB_PASSWORD"])
	require.NotEqual(t, given["POSTGRES_PASSWORD"], given["TEMPORAL_DB_PASSWORD"])

	require.Error(t, exec.Command("./new-secrets", file).Run(), "a second run must refuse")
	second, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, first, second)
}

// The images' users own no file of the checkout, so they need the permissions of others.
func TestSecretsScriptOpensTheMountedFolders(t *testing.T) {
	t.Parallel()
	checkout := t.TempDir()
	out, err := exec.Command("sh", "-ec", `umask 077; cp -R . "$0/deploy"; "$0/deploy/new-secrets"`, checkout).
		CombinedOutput()
	require.NoError(t, err, "%s", out)
	overrides, err := filepath.Glob("compose.*.yml")
	require.NoError(t, err)

	var folders []string
	for _, file := range append(overrides, composeFile) {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, mount := range regexp.MustCompile(`- \./(deploy/[^:]+):`).FindAllStringSubmatch(string(text), -1) {
			folders = append(folders, filepath.Join(checkout, mount[1]))
		}
	}

	require.NotEmpty(t, folders)
	closed, err := exec.Command("find",
		append(folders, "!", "-perm", "-o=r", "-o", "-perm", "-u=x", "!", "-perm", "-o=x")...).Output()
	require.NoError(t, err)
	require.Empty(t, string(closed))
}

// An operator may have named mirrors in .env for `make run` before there are any secrets.
func TestSecretsAreAddedToOtherLines(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), ".env")
	require.NoError(t, os.WriteFile(file, []byte("GOPROXY=https://go.example.cn"), 0o644))
	require.NoError(t, exec.Command("./new-secrets", file).Run())
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Regexp(t, `^GOPROXY=https://go.example.cn\nPOSTGRES_PASSWORD=\w+\n`, string(text))
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
}
