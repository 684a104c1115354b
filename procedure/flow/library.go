package flow

import (
	"embed"
	"strings"
	"sync"
)

//go:embed library/*.yaml
var library embed.FS

// Templates returns the names of the library's templates: procedures that a district copies, changes and publishes.
var Templates = sync.OnceValue(func() (names []string) {
	files, err := library.ReadDir("library")
	if err != nil {
		panic(err) // it is embedded
	}
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), ".yaml"))
	}
	return names
})

// Template returns a fresh copy of the named template, or nil.
func Template(name string) *Definition {
	file, err := library.ReadFile("library/" + name + ".yaml")
	if err != nil {
		return nil
	}
	d, err := Read(file)
	if err != nil {
		panic(name + ": " + err.Error()) // a test reads them all
	}
	d.Template = name
	return d
}
