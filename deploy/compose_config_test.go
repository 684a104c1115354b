package deploy_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/need"
)

// renderedService is what these tests read of a service in the output of Compose's `config`.
type renderedService struct {
	Image      string
	PullPolicy string `json:"pull_policy"`
	Build      *struct{ Args map[string]string }
}

// render follows the handbook in an empty folder: it runs new-secrets, adds lines to .env, and has Compose's own
// program read the main file and the given ones. Compose must not warn. It starts no container.
func render(t *testing.T, lines []string, overrides ...string) map[string]renderedService {
	t.Helper()
	program, err := exec.Command("../tools/scripts/need-compose", "--no-install").CombinedOutput()
	if err != nil {
		need.Missing(t, string(program))
	}

	dir := t.TempDir()
	dotenv := filepath.Join(dir, ".env")
	require.NoError(t, exec.Command("./new-secrets", dotenv).Run())
	secrets, err := os.ReadFile(dotenv)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(dotenv, append(secrets, strings.Join(lines, "\n")...), 0o600))

	args := []string{"--project-directory", dir, "--profile", "backup", "--file", composeFile}
	for _, file := range overrides {
		args = append(args, "--file", file)
	}
	var warnings strings.Builder
	config := exec.CommandContext(t.Context(), strings.TrimSpace(string(program)),
		append(args, "config", "--format", "json")...)
	config.Env = []string{"HOME=" + dir} // A mirror in the developer's environment would come before that of .env.
	config.Stderr = &warnings
	out, err := config.Output()
	require.NoError(t, err, warnings.String())
	require.Empty(t, warnings.String())
	var project struct{ Services map[string]renderedService }
	require.NoError(t, json.Unmarshal(out, &project))
	return project.Services
}

// requireOneBuildPerImage also requires that our images are never pulled, and returns the images of others.
func requireOneBuildPerImage(t *testing.T, services map[string]renderedService) (pulled []string) {
	t.Helper()
	builds := map[string]int{}
	for _, service := range services {
		if service.Build != nil {
			builds[service.Image]++
		}
	}

	for name, service := range services {
		if !strings.HasPrefix(service.Image, "gongzhi") {
			pulled = append(pulled, service.Image)
			continue
		}
		require.Equal(t, 1, builds[service.Image], name)
		require.Equal(t, "never", service.PullPolicy, name)
	}

	return pulled
}

func TestComposeReadsAFreshCheckout(t *testing.T) {
	t.Parallel()
	services := render(t, nil)
	require.Equal(t, "gongzhi:local", services["server"].Image)
	for _, image := range requireOneBuildPerImage(t, services) {
		require.Regexp(t, `^(postgres:|temporalio/)`, image)
	}
}

func TestComposeStartsTemporalsConsoleOnlyOnRequest(t *testing.T) {
	t.Parallel()
	require.NotContains(t, render(t, nil), "temporal-ui")
	require.Contains(t, render(t, nil, consoleFile), "temporal-ui")
}

func TestComposeUsesTheMirrorsOfDotEnvInEveryFile(t *testing.T) {
	t.Parallel()
	overrides, err := filepath.Glob("compose.*.yml")
	require.NoError(t, err)

	args := map[string]string{
		"VERSION":             "1.2",
		"IMAGE_MIRROR":        "images.example.cn:5000/hub",
		"GOPROXY":             "https://go.example.cn",
		"NPM_CONFIG_REGISTRY": "https://npm.example.cn",
	}

	lines := append([]string{}, everyChannel...)
	for name, value := range args {
		lines = append(lines, name+"="+value)
	}
	services := render(t, lines, overrides...)
	require.Contains(t, services, "prometheus")

	for _, image := range requireOneBuildPerImage(t, services) {
		require.Regexp(t, `^images\.example\.cn:5000/hub/(library|temporalio|prom)/[a-z-]+:`, image)
	}
	require.Equal(t, args, services["migrate"].Build.Args)
	require.Equal(t, args, services["backup"].Build.Args)
}

func TestMakeUsesTheMirrorsOfDotEnv(t *testing.T) {
	t.Parallel()
	need.Program(t, "make", "apt-get install make")
	makefile, err := filepath.Abs("../Makefile")
	require.NoError(t, err)
	dir := t.TempDir()
	dotenv := "GOPROXY=https://go.example.cn,direct # ours\nexport NPM_CONFIG_REGISTRY = 'https://npm.example.cn'\nPOSTGRES_PASSWORD=hush\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, ".env"), []byte(dotenv), 0o600))

	for environment, want := range map[string]string{
		"GOPROXY=":    "https://go.example.cn,direct https://npm.example.cn\n",
		"GOPROXY=off": "off https://npm.example.cn\n",
	} {
		show := exec.CommandContext(t.Context(), "make", "-s", "-f", makefile, "-f", "-", "show")
		show.Stdin = strings.NewReader("show: ; @echo $$GOPROXY $$NPM_CONFIG_REGISTRY $$POSTGRES_PASSWORD\n")
		show.Dir = dir
		show.Env = []string{"PATH=" + os.Getenv("PATH"), environment}
		out, err := show.Output()
		require.NoError(t, err)
		require.Equal(t, want, string(out))
	}
}
