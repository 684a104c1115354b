// Package library has the templates: definitions that a district copies, changes and publishes. Begin with [Template].
// [Origin] finds the edition from which a copy was made.
package library

import (
	"embed"
	"encoding/json"
	"io/fs"
	"path"
	"strings"
	"sync"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/slicex"
)

// files has the current templates. The folder released has earlier editions, to whose legal rules stored
// copies are held, so those files never change.
//
//go:embed *.yaml street released
var files embed.FS

// Edition is one folder of the library. It has only the templates that differ from those of the later editions.
type Edition struct {
	// templates holds each template as JSON, which is read many times faster than its file.
	templates func() map[string][]byte
	// street holds the variants for a street that works without the district's hotline.
	street func() map[string][]byte
}

func newEdition(folder string) Edition {
	return Edition{
		templates: sync.OnceValue(func() map[string][]byte { return readTemplates(folder) }),
		street:    sync.OnceValue(func() map[string][]byte { return readTemplates(path.Join(folder, "street")) }),
	}
}

// Template returns a fresh copy of the named template if e has it, or nil.
func (e Edition) Template(name string) *flow.Definition { return decodeTemplate(e.templates()[name]) }

// StreetTemplate returns a fresh copy of the street's variant of the named template if e has it, or nil.
func (e Edition) StreetTemplate(name string) *flow.Definition {
	return decodeTemplate(e.street()[name])
}

var (
	// Edition9 has the templates of format 9. Stored copies of still earlier templates meet its legal rules.
	Edition9 = newEdition("released/9")
	// Edition10 has the templates of format 10.
	Edition10      = newEdition("released/10")
	currentEdition = newEdition(".")

	// editions lists the editions from the latest.
	editions = []Edition{currentEdition, Edition10, Edition9}
)

// Templates returns the names of the library's templates: procedures that a district copies, changes and publishes.
var Templates = sync.OnceValue(func() []string { return listTemplates(".") })

func listTemplates(folder string) []string {
	found, _ := fs.Glob(files, path.Join(folder, "*.yaml")) // the pattern is valid
	return slicex.Map(found, func(file string) string { return strings.TrimSuffix(path.Base(file), ".yaml") })
}

func readTemplates(folder string) map[string][]byte {
	all := map[string][]byte{}
	for _, name := range listTemplates(folder) {
		file, _ := files.ReadFile(path.Join(folder, name+".yaml")) // it was listed
		d, err := yamlfile.Read(file)
		if err != nil {
			panic(name + ": " + err.Error()) // a test reads them all
		}
		d.Template = name
		all[name] = d.Text()
	}
	return all
}

// Template returns a fresh copy of the named template, or nil.
func Template(name string) *flow.Definition { return currentEdition.Template(name) }

// StreetTemplate returns a fresh copy of the variant of a template that needs no post of the district, or nil.
func StreetTemplate(name string) *flow.Definition { return currentEdition.StreetTemplate(name) }

// Origin returns a fresh copy of the edition of d's template from which d differs least, or nil if d has no template.
// Of equally close editions it returns the latest. A definition does not record from which edition it was copied.
func Origin(d *flow.Definition) *flow.Definition {
	origin, _ := OriginAndCurrent(d)
	return origin
}

// OriginAndCurrent returns d's Origin, and the current edition of the same variant: the district's or the street's.
func OriginAndCurrent(d *flow.Definition) (origin, current *flow.Definition) {
	origin, isOfStreet := FindNearestEdition(d, d.Template)
	if isOfStreet {
		return origin, StreetTemplate(d.Template)
	}
	return origin, Template(d.Template)
}

// FindNearestEdition returns a fresh copy of the named template in the edition and variant from which d differs least,
// or nil if no edition has it. Of equally close editions it returns the latest.
func FindNearestEdition(d *flow.Definition, name string) (nearest *flow.Definition, isOfStreet bool) {
	fewest := 0
	for _, e := range editions {
		for variant, template := range []*flow.Definition{e.Template(name), e.StreetTemplate(name)} {
			if template == nil {
				continue
			}
			template.PostTitles, template.Children = d.PostTitles, d.Children
			if n := len(flow.Differences(template, d)); nearest == nil || n < fewest {
				nearest, fewest = template, n
				isOfStreet = variant > 0
			}
		}
	}
	return nearest, isOfStreet
}

func decodeTemplate(text []byte) *flow.Definition {
	var d flow.Definition
	if json.Unmarshal(text, &d) != nil {
		return nil
	}
	return &d
}
