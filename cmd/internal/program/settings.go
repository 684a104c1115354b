package program

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/platform/envfile"
)

const (
	settingsFolder = "/etc/gongzhi"
	// settingsFile names a file that is read instead of those in settingsFolder. Tests set it to /dev/null.
	settingsFile    = "GONGZHI_ENV_FILE"
	maxSettingsSize = 1 << 20
)

// ReadSettings sets unset environment variables from the file that GONGZHI_ENV_FILE names or, without one, from the
// file "env" and the files named in own, all in settingsFolder. It changes the environment because libraries read it
// too (AWS_…, OTEL_…).
func ReadSettings(own ...string) error {
	values, err := readSettings(settingsFolder, own, os.Environ(), os.Stderr)
	for name, value := range values {
		err = errors.Join(err, os.Setenv(name, value))
	}
	return err
}

// ReadNamedSettings adds the file that GONGZHI_ENV_FILE names to the environment. It does nothing if that
// variable is empty.
func ReadNamedSettings() error {
	if os.Getenv(settingsFile) == "" {
		return nil
	}
	return ReadSettings()
}

// readSettings reads the files that ReadSettings describes, with folder as settingsFolder, and returns the variables
// that environ lacks, except GOGC and GOMEMLIMIT. A later file overrides an earlier one, and a file that is missing
// from folder is skipped.
func readSettings(folder string, own, environ []string, warn io.Writer) (map[string]string, error) {
	set := map[string]string{}
	for _, e := range environ {
		name, value, _ := strings.Cut(e, "=")
		set[name] = value
	}

	named := set[settingsFile] != ""
	files := []string{set[settingsFile]}
	if !named {
		files = []string{filepath.Join(folder, "env")}
		for _, name := range own {
			files = append(files, filepath.Join(folder, name))
		}
	}

	configured := slices.ContainsFunc(environ, func(e string) bool { return strings.HasPrefix(e, "GONGZHI_") })
	values := map[string]string{}
	for _, file := range files {
		found, err := readSettingsFile(file, warn)
		switch {
		case err == nil:
			maps.Copy(values, found)
		case !named && errors.Is(err, fs.ErrNotExist):
		case !named && configured && errors.Is(err, fs.ErrPermission):
			// systemd reads the file as root, for a service that may not
			fmt.Fprintf(warn, "注意：没有权限读设置文件 %s，只用环境变量里已有的设置\n", file)
		case errors.Is(err, fs.ErrPermission):
			return nil,
				fmt.Errorf("没有权限读设置文件 %s。请用 gongzhi 账号执行，并让它能读这个文件（chgrp gongzhi、chmod 640）；不用这个文件的，设 %s=/dev/null",
					file, settingsFile)
		default:
			return nil, fmt.Errorf("设置文件 %s 读不了：%w", file, err)
		}
	}

	maps.DeleteFunc(values, func(name, _ string) bool {
		_, given := set[name]
		base, isFile := strings.CutSuffix(name, "_FILE")
		if strings.HasPrefix(name, "GONGZHI_") { // NAME and NAME_FILE are one setting
			given = given || set[name+"_FILE"] != "" || (isFile && set[base] != "")
		}
		return given || name == "GOMEMLIMIT" || name == "GOGC" // the runtime has read these two already
	})
	return values, nil
}

// readSettingsFile parses one file. It reports mistakes by line number only, since a line may hold a secret.
func readSettingsFile(name string, warn io.Writer) (map[string]string, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	text, err := io.ReadAll(io.LimitReader(file, maxSettingsSize+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxSettingsSize {
		return nil, errors.New("超过 1 MiB")
	}

	f := envfile.Parse(string(text))
	if f.Invalid != 0 {
		return nil, fmt.Errorf("第 %d 行不是 UTF-8 编码的文字", f.Invalid)
	}
	for _, line := range f.Ignored {
		fmt.Fprintf(warn, "注意：%s 第 %d 行不起作用。应写作 名称=值：用半角的等号，前面不加 export，文件不带 BOM\n",
			name, line)
	}

	if f.Unclosed != 0 {
		fmt.Fprintf(warn, "注意：%s 第 %d 行的引号没有配对，后面各行都成了它的值\n", name, f.Unclosed)
	}
	return f.Values, nil
}

// withoutSettings are the commands that work on nothing but their arguments, so that anybody on the
// machine can run them.
var withoutSettings = []string{
	"case", "help", "version", "completion", cobra.ShellCompRequestCmd, "demo", "black-out", "staff table",
	"verify archive", "verify checkpoint", "verify receipt", "verify vote",
}

// Before sets root's PersistentPreRunE so that load runs before every command except those listed in withoutSettings.
func Before(root *cobra.Command, load func(*cobra.Command) error) {
	root.PersistentPreRunE = func(c *cobra.Command, _ []string) error {
		if !usesSettings(c) {
			return nil
		}
		return load(c)
	}
}

func usesSettings(c *cobra.Command) bool {
	path := strings.TrimPrefix(c.CommandPath(), c.Root().Name()+" ") + " "
	return !slices.ContainsFunc(withoutSettings, func(name string) bool { return strings.HasPrefix(path, name+" ") })
}
