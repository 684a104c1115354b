package definitions

import (
	"fmt"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// newPaper stands in a generated form for a file that whoever sends the form has yet to upload.
const newPaper = "new paper"

// withPapers returns a form with a value from upload in place of each newPaper.
func withPapers(d *flow.Definition, form sim.Object, upload func() string) sim.Object {
	form = maps.Clone(form)
	for _, f := range d.Form {
		if ids, _ := form[f.Name].([]any); f.Type == procedure.FieldFile && slices.Contains(ids, any(newPaper)) {
			ids = slices.Clone(ids)
			for i := range ids {
				if ids[i] == newPaper {
					ids[i] = upload()
				}
			}
			form[f.Name] = ids
		}
	}
	return form
}

// residentPapers returns a form as a resident sends it, with the parts of the request that hold its new papers.
func residentPapers(d *flow.Definition, form sim.Object) (sent sim.Object, parts []sim.File) {
	sent = withPapers(d, form, func() string {
		parts = append(parts, sim.File{
			Field:   "papers",
			Name:    "材料.pdf",
			Content: fmt.Appendf(nil, "%%PDF-1.4\n%% %d\n%%%%EOF\n", len(parts)),
		})
		return fmt.Sprint("upload:", len(parts)-1)
	})
	return sent, parts
}
