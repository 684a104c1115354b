package deploy_test

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// instruction is a line of the Dockerfile, with the stage and the WORKDIR in which it runs.
type instruction struct{ stage, dir, verb, rest string }

// instructions reads the Dockerfile. The stage without a name is called "final".
func instructions(t *testing.T) []instruction {
	t.Helper()
	text, err := os.ReadFile("Dockerfile")
	require.NoError(t, err)

	var all []instruction
	var in instruction
	for line := range strings.Lines(strings.ReplaceAll(string(text), "\\\n", "")) {
		in.verb, in.rest, _ = strings.Cut(strings.TrimSpace(line), " ")
		switch in.verb {
		case "", "#":
			continue
		case "FROM":
			in.stage, in.dir = "final", "/"
			if _, name, named := strings.Cut(in.rest, " AS "); named {
				in.stage = name
			}
		case "WORKDIR":
			in.dir = in.rest
		}
		all = append(all, in)
	}

	return all
}

// files maps the absolute paths in a build context or a stage to the files on this machine.
type files map[string]string

// buildContext returns the files of the checkout that Dockerfile.dockerignore lets through. The last
// matching pattern decides.
func buildContext(t *testing.T) files {
	t.Helper()
	text, err := os.ReadFile("Dockerfile.dockerignore")
	require.NoError(t, err)
	patterns := strings.Fields(string(text))

	ignored := func(name string) (ignored bool) {
		for _, line := range patterns {
			pattern, exception := strings.CutPrefix(line, "!")
			subject := name
			if base, anywhere := strings.CutPrefix(pattern, "**/"); anywhere {
				pattern, subject = base, path.Base(name)
			}
			if matches, _ := path.Match(pattern, subject); matches {
				ignored = !exception
			}
		}
		return ignored
	}

	return filesBelow(t, "..", ignored)
}

// filesBelow returns the regular files below root, except those that are ignored or in an ignored folder.
func filesBelow(t *testing.T, root string, ignored func(name string) bool) files {
	t.Helper()
	found := files{}
	require.NoError(t, fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case ignored(name) && entry.IsDir():
			return fs.SkipDir
		case err == nil && !ignored(name) && entry.Type().IsRegular():
			found["/"+name] = filepath.Join(root, name)
		}
		return err
	}))
	return found
}

// copyArguments returns the stage that a COPY reads, which is empty for the build context, and its sources and target.
func (in instruction) copyArguments() (stage string, sources []string, target string) {
	words := strings.Fields(in.rest)
	if name, ok := strings.CutPrefix(words[0], "--from="); ok {
		stage, words = name, words[1:]
	}
	return stage, words[:len(words)-1], words[len(words)-1]
}

// copied returns the files that a COPY takes from the given ones, under their new paths. Each source must exist.
func (in instruction) copied(t *testing.T, from files) files {
	t.Helper()
	_, sources, target := in.copyArguments()
	intoFolder := strings.HasSuffix(target, "/")
	if !path.IsAbs(target) {
		target = path.Join(in.dir, target)
	}

	result := files{}
	for _, source := range sources {
		source = path.Join("/", source)
		before := len(result)
		for name, file := range from {
			inside, below := strings.CutPrefix(name, strings.TrimSuffix(source, "/")+"/")
			switch {
			case below:
				result[path.Join(target, inside)] = file
			case name == source && intoFolder:
				result[path.Join(target, path.Base(name))] = file
			case name == source:
				result[target] = file
			}
		}
		require.Greater(t, len(result), before, "COPY %s finds no %s", in.rest, source)
	}

	return result
}

// stageFiles returns what each stage copies from the build context.
func stageFiles(t *testing.T) map[string]files {
	t.Helper()
	checkout := buildContext(t)
	stages := map[string]files{}
	for _, in := range instructions(t) {
		if in.verb == "FROM" {
			stages[in.stage] = files{}
		}
		if in.verb == "COPY" && !strings.HasPrefix(in.rest, "--from=") {
			maps.Copy(stages[in.stage], in.copied(t, checkout))
		}
	}
	return stages
}

func TestTheBuildStageHasEveryGoFileAndEmbeddedFile(t *testing.T) {
	t.Parallel()
	stage := stageFiles(t)["build"]
	root, err := filepath.Abs("..")
	require.NoError(t, err)
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f",
		`{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{range .EmbedFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}`,
		"./cmd/gongzhi-server", "./cmd/gongzhi-worker")
	list.Dir = root
	list.Env = append(list.Environ(), "CGO_ENABLED=0")
	out, err := list.Output()
	require.NoError(t, err)

	checked := 0
	for line := range strings.Lines(string(out)) {
		name, ours := strings.CutPrefix(strings.TrimSpace(line), root+"/")
		if ours && !strings.HasPrefix(name, "web/dist/") { // The console stage makes web/dist.
			require.NotEmpty(t, stage["/src/"+name], name)
			checked++
		}
	}

	require.Greater(t, checked, 100)
	require.Empty(t, stage["/src/deploy/dockerfile_test.go"], "the ignored files stay out")
}

// parentPath matches a quoted path that starts with "../", up to its first wildcard or query.
var parentPath = regexp.MustCompile(`"(\.\./[^"*?]*)`)

func TestTheConsoleStageHasWhatItImportsFromOutsideWeb(t *testing.T) {
	t.Parallel()
	stage := stageFiles(t)["console"]
	names := slices.Collect(maps.Keys(stage))
	checked := 0
	for name, file := range stage {
		if !strings.HasPrefix(name, "/src/web/src/") || strings.Contains(name, ".test.") {
			continue
		}
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, m := range parentPath.FindAllStringSubmatch(string(text), -1) {
			wanted := path.Join(path.Dir(name), m[1])
			if strings.HasPrefix(wanted, "/src/web/") {
				continue
			}
			there := slices.ContainsFunc(names, func(other string) bool { return strings.HasPrefix(other, wanted) })
			require.True(t, there, "%s imports %s", name, wanted)
			checked++
		}
	}

	require.NotZero(t, checked, "the console imports the handbook")
}

// A build argument reaches only the later lines of the stage that declares it, and a FROM only if it is declared
// before all stages.
func TestEveryDownloadOfTheBuildCanUseAMirror(t *testing.T) {
	t.Parallel()
	declared := map[string][]string{}
	for _, in := range instructions(t) {
		switch {
		case in.verb == "ARG":
			declared[in.stage] = append(declared[in.stage], in.rest)
		case in.verb == "FROM":
			require.Contains(t, declared[""], "IMAGE_MIRROR")
			require.True(t, strings.HasPrefix(in.rest, "${IMAGE_MIRROR:+${IMAGE_MIRROR}/library/}"), in.rest)
		case in.verb == "RUN" && strings.HasPrefix(in.rest, "npm "):
			require.Contains(t, declared[in.stage], "NPM_CONFIG_REGISTRY")
		case in.verb == "RUN" && strings.HasPrefix(in.rest, "go "):
			require.Contains(t, declared[in.stage], "GOPROXY")
		case in.verb == "RUN":
			require.NotRegexp(t, `\b(apt|curl|wget)\b`, in.rest)
		}
	}
}
