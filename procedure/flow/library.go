package flow

import (
	"embed"
	"encoding/json"
	"io/fs"
	"path"
	"strings"
	"sync"

	"gongzhi/procedure/slicex"
)

// The folder released has the templates for clients that know only the formats before 6. Each of its numbered folders
// has those that were changed after that format. Programs depend on their steps, answers and fields, so these files
// never change. The folder street has the editions for a street that works without the district's hotline.
// The folder released/9 has the current templates in their former wording. It serves clients of older formats, and
// is the origin of the copies that districts made of it. Clients of format 9 get the current wording.
//
//go:embed library
var library embed.FS

// Templates returns the names of the library's templates: procedures that a district copies, changes and publishes.
var Templates = sync.OnceValue(func() []string { return listTemplates("library") })

// These hold each template as JSON, which is read many times faster than its file.
var (
	templateJSON      = sync.OnceValue(func() map[string][]byte { return readTemplates("library") })
	releasedJSON      = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released") })
	format6JSON       = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released/6") })
	format7JSON       = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released/7") })
	format8JSON       = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released/8") })
	formerWordingJSON = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released/9") })
	street9JSON       = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released/9/street") })
	streetJSON        = sync.OnceValue(func() map[string][]byte { return readTemplates("library/street") })
)

func listTemplates(folder string) []string {
	files, _ := fs.Glob(library, folder+"/*.yaml") // the pattern is valid
	return slicex.Map(files, func(file string) string { return strings.TrimSuffix(path.Base(file), ".yaml") })
}

func readTemplates(folder string) map[string][]byte {
	all := map[string][]byte{}
	for _, name := range listTemplates(folder) {
		file, _ := library.ReadFile(folder + "/" + name + ".yaml") // it was listed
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
func Template(name string) *Definition { return decodeTemplate(templateJSON()[name]) }

// TemplateFor returns a fresh copy of the named template for a client that knows the formats up to format, or nil. A
// template that exists only in later formats is returned in the earliest of them.
func TemplateFor(name string, format int) *Definition {
	switch {
	case format < meaningsFormat && releasedJSON()[name] != nil:
		return decodeTemplate(releasedJSON()[name])
	case format < format7 && format6JSON()[name] != nil:
		return decodeTemplate(format6JSON()[name])
	case format < format8 && format7JSON()[name] != nil:
		return decodeTemplate(format7JSON()[name])
	case format < format9 && format8JSON()[name] != nil:
		return decodeTemplate(format8JSON()[name])
	case format < format9 && formerWordingJSON()[name] != nil:
		return decodeTemplate(formerWordingJSON()[name])
	}
	return Template(name)
}

// StreetTemplateFor returns a fresh copy of the edition of a template that needs no post of the district. It returns
// nil if there is none for a client that knows the formats up to format.
func StreetTemplateFor(name string, format int) *Definition {
	switch {
	case format < format8:
		return nil
	case format < format9:
		return decodeTemplate(street9JSON()[name])
	}
	return decodeTemplate(streetJSON()[name])
}

// Origin returns a fresh copy of the edition of d's template from which d differs least, or nil if d has no template. A
// definition does not record from which edition it was copied.
func (d *Definition) Origin() *Definition {
	var closest *Definition
	fewest := 0
	for _, folder := range []map[string][]byte{
		templateJSON(), streetJSON(),
		formerWordingJSON(), street9JSON(), format8JSON(), format7JSON(), format6JSON(), releasedJSON(),
	} {
		edition := decodeTemplate(folder[d.Template])
		if edition == nil {
			continue
		}
		edition.PostTitles, edition.Children = d.PostTitles, d.Children
		if n := len(Differences(edition, d)); closest == nil || n < fewest {
			closest, fewest = edition, n
		}
	}

	return closest
}

func decodeTemplate(text []byte) *Definition {
	var d Definition
	if json.Unmarshal(text, &d) != nil {
		return nil
	}
	return &d
}
