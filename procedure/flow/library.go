package flow

import (
	"embed"
	"encoding/json"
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

// templateJSON holds each template as JSON, which is read many times faster than its file.
var templateJSON = sync.OnceValue(func() map[string][]byte {
	all := map[string][]byte{}
	for _, name := range Templates() {
		file, _ := library.ReadFile("library/" + name + ".yaml") // it was listed
		d, err := Read(file)
		if err != nil {
			panic(name + ": " + err.Error()) // a test reads them all
		}
		d.Template = name
		all[name] = d.Text()
	}
	return all
})

// Template returns a fresh copy of the named template, or nil.
func Template(name string) *Definition {
	var d Definition
	if json.Unmarshal(templateJSON()[name], &d) != nil {
		return nil
	}
	return &d
}
