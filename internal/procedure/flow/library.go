package flow

import (
	"embed"
	"encoding/json"
	"io/fs"
	"path"
	"strings"
	"sync"

	"gongzhi/internal/slicex"
)

// The folder library has the current templates. Its folder released has earlier editions, to whose legal rules stored
// copies are held, so those files never change.
//
//go:embed library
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
		street:    sync.OnceValue(func() map[string][]byte { return readTemplates(folder + "/street") }),
	}
}

// Template returns a fresh copy of the named template if e has it, or nil.
func (e Edition) Template(name string) *Definition { return decodeTemplate(e.templates()[name]) }

// StreetTemplate returns a fresh copy of the street's variant of the named template if e has it, or nil.
func (e Edition) StreetTemplate(name string) *Definition { return decodeTemplate(e.street()[name]) }

var (
	// Edition9 has the templates of format 9. Stored copies of still earlier templates meet its legal rules.
	Edition9 = newEdition("library/released/9")
	// Edition10 has the templates of format 10.
	Edition10      = newEdition("library/released/10")
	currentEdition = newEdition("library")

	// editions lists the editions from the latest.
	editions = []Edition{currentEdition, Edition10, Edition9}
)

// Templates returns the names of the library's templates: procedures that a district copies, changes and publishes.
var Templates = sync.OnceValue(func() []string { return listTemplates("library") })

func listTemplates(folder string) []string {
	files, _ := fs.Glob(files, folder+"/*.yaml") // the pattern is valid
	return slicex.Map(files, func(file string) string { return strings.TrimSuffix(path.Base(file), ".yaml") })
}

func readTemplates(folder string) map[string][]byte {
	all := map[string][]byte{}
	for _, name := range listTemplates(folder) {
		file, _ := files.ReadFile(folder + "/" + name + ".yaml") // it was listed
		d, err := Read(file)
		if err != nil {
			panic(name + ": " + err.Error()) // a test reads them all
		}
		d.Template = name
		all[name] = d.Text()
	}
	return all
}

// Template returns a fresh copy of the named template, or nil.
func Template(name string) *Definition { return currentEdition.Template(name) }

// StreetTemplate returns a fresh copy of the variant of a template that needs no post of the district, or nil.
func StreetTemplate(name string) *Definition { return currentEdition.StreetTemplate(name) }

// Origin returns a fresh copy of the edition of d's template from which d differs least, or nil if d has no template.
// Of equally close editions it returns the latest. A definition does not record from which edition it was copied.
func Origin(d *Definition) *Definition {
	origin, _ := OriginAndCurrent(d)
	return origin
}

// OriginAndCurrent returns d's Origin, and the current edition of the same variant: the district's or the street's.
func OriginAndCurrent(d *Definition) (origin, current *Definition) {
	origin, isOfStreet := FindNearestEdition(d, d.Template)
	if isOfStreet {
		return origin, StreetTemplate(d.Template)
	}
	return origin, Template(d.Template)
}

// FindNearestEdition returns a fresh copy of the named template in the edition and variant from which d differs least,
// or nil if no edition has it. Of equally close editions it returns the latest.
func FindNearestEdition(d *Definition, name string) (nearest *Definition, isOfStreet bool) {
	fewest := 0
	for _, e := range editions {
		for variant, template := range []*Definition{e.Template(name), e.StreetTemplate(name)} {
			if template == nil {
				continue
			}
			template.PostTitles, template.Children = d.PostTitles, d.Children
			if n := len(Differences(template, d)); nearest == nil || n < fewest {
				nearest, fewest = template, n
				isOfStreet = variant > 0
			}
		}
	}
	return nearest, isOfStreet
}

func decodeTemplate(text []byte) *Definition {
	var d Definition
	if json.Unmarshal(text, &d) != nil {
		return nil
	}
	return &d
}
