package forms

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// publicPlays are the models of the built-in procedures, each with a seed and with the number of steps in which it
// takes detours, such as amendments and refusals. A programme has no text of its own.
var publicPlays = []struct {
	model  string
	seed   uint64
	upsets int
}{
	{model: "purchase", seed: 1},
	{model: "purchase", seed: 2, upsets: 20},
	{model: "small", seed: 1},
	{model: "small", seed: 2, upsets: 20},
	{model: "grant", seed: 1},
	{model: "admission", seed: 2},
	{model: "revision", seed: 1},
	{model: "refusal", seed: 1},
	{model: "consent", seed: 1},
	{model: "convention", seed: 1, upsets: 60},
	{model: "party", seed: 1, upsets: 60},
	{model: "departure", seed: 1, upsets: 60},
	{model: "recall", seed: 1, upsets: 60},
	{model: "election", seed: 1, upsets: 60},
	{model: "by-election", seed: 1, upsets: 60},
	{model: "ruling", seed: 1, upsets: 60},
}

// referenceFields hold texts by which other fields and requests refer to somebody, so they take no marker. Their own
// values are searched for instead.
var referenceFields = []string{"name", "supplier", "code", "judge", "secretary"}

// TestPublic_OnlyWhatIsDeclared puts a marker into every text, opinion and file that a model sends. The public routes
// and the notices may show only the markers of those that say so where they are typed.
func TestPublic_OnlyWhatIsDeclared(t *testing.T) {
	t.Parallel()
	for _, play := range publicPlays {
		t.Run(fmt.Sprint(play.model, "/", play.seed), func(t *testing.T) {
			t.Parallel()
			m := sim.ModelNamed(play.model)
			audit := publicAudit{t: t, sources: map[string][]source{}, shown: map[string]string{}}
			r, finished := sim.RunScript(t, play.seed, m, func(w *sim.World) { // markers upset the model's own checks
				w.BeforeWrite = audit.beforeWrite
				m.File(w)
				w.Observe()
				w.PlayUpset(play.upsets)
				audit.search(w)
			})

			audit.report()
			require.True(t, finished, slicex.Map(r.Violations, func(v sim.Violation) string { return v.Message }))
		})
	}
}

// source is a place where a text is typed or a file is attached.
type source struct {
	name     string // "purchase need", "start/answer/publish files"
	isPublic bool
}

// publicAudit remembers where each marker was put, and where it was seen.
type publicAudit struct {
	t       *testing.T
	sources map[string][]source // by marker
	shown   map[string]string   // the public address at which each marker was seen
	notices int                 // how many there were at the last search
}

// newMarker returns a text that occurs nowhere else.
func (a *publicAudit) newMarker(from source) string {
	marker := fmt.Sprintf("QZ%dZQ", len(a.sources))
	a.sources[marker] = []source{from}
	return marker
}

var (
	markerPattern = regexp.MustCompile(`QZ\d+ZQ`)
	actionPath    = regexp.MustCompile(`^/(tasks|cases)/[^/]+/actions$`)
)

func (a *publicAudit) beforeWrite(c *sim.Client, path string, body any) {
	request, isObject := body.(sim.Object)
	if !isObject || c.IsStranger() || (path != "/cases" && !actionPath.MatchString(path)) {
		return
	}

	notices := len(slicex.FlatMap(c.W.Cases, func(kase *sim.Case) []cases.NoticeView { return kase.Notices }))
	if notices != a.notices { // a page may show a text only for a time
		a.notices = notices
		a.search(c.W)
	}

	if form, found := findSentForm(c, path, body); found && form.check(form.values, nil).OK {
		kind, _, _ := strings.Cut(form.name, "/")
		var schema typedSchema
		require.NoError(a.t, json.Unmarshal(form.schema, &schema))
		maps.DeleteFunc(schema.Properties, func(field string, _ typedSchema) bool {
			return !slices.Contains(form.fields, field)
		})
		a.markObject(kind+" ", schema, form.values, func() bool { return form.check(form.values, nil).OK })
		request["form"] = form.values
	}

	if path == "/cases" {
		a.markFiles(c, request, source{name: fmt.Sprint(request["kind"], " filing files")})
	} else {
		a.markAction(c, strings.TrimSuffix(path, "/actions"), request)
	}
}

// markObject adds a marker to each text of an object and of the first row of its lists, also to an empty one, unless
// the form is refused with it.
func (a *publicAudit) markObject(prefix string, schema typedSchema, object sim.Object, isAccepted func() bool) {
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		member, value := schema.Properties[name], object[name]
		from := source{name: prefix + name, isPublic: member.Public}
		put := func(v any) { object[name] = v }
		if rows, _ := value.([]any); len(rows) > 0 && member.Items != nil {
			member, value = *member.Items, rows[0]
			put = func(v any) { rows[0] = v }
		}

		if inner, isObject := value.(sim.Object); isObject {
			a.markObject(from.name+".", member, inner, isAccepted)
		}
		text, _ := value.(string)
		if !member.isFreeText(name) || markerPattern.MatchString(text) {
			continue
		}

		if !slices.Contains(referenceFields, name) {
			put(text + a.newMarker(from))
			if isAccepted() {
				continue
			}
			put(value)
			if value == nil {
				delete(object, name)
			}
		}
		if strings.Trim(text, "0123456789") != "" { // a short number occurs anywhere
			a.sources[text] = append(a.sources[text], from)
		}
	}
}

// isFreeText reports whether a field holds typed words. One without a length holds a code, or else a name.
func (s typedSchema) isFreeText(name string) bool {
	return s.Type == "string" && !s.ReadOnly && s.Format == "" && s.OneOf == nil && (s.MaxLength > 0 || name == "name")
}

// markAction marks the opinion and the files of an action on a task or a case, whose page is at path.
func (a *publicAudit) markAction(c *sim.Client, path string, request sim.Object) {
	var page struct {
		Actions []cases.ActionView
		Task    struct{ Stage string }
	}
	_ = json.Unmarshal(c.Get(path).Body, &page) // a refusal offers nothing
	offer, isOffered := slicex.Find(page.Actions, func(o cases.ActionView) bool {
		isSameAnswer := o.Answer == "" || string(o.Answer) == fmt.Sprint(request["answer"])
		return string(o.Action) == fmt.Sprint(request["action"]) && isSameAnswer
	})
	isAnswer := offer.Action == procedure.ActAnswer
	if !isOffered || (!isAnswer && !offer.Needs.Opinion) {
		return
	}

	name := fmt.Sprintf("%s/%s/%s ", page.Task.Stage, offer.Action, offer.Answer)
	opinion, _ := request["opinion"].(string)
	request["opinion"] = opinion + a.newMarker(source{name: name + "opinion", isPublic: offer.Needs.PublicOpinion})
	if isAnswer {
		a.markFiles(c, request, source{name: name + "files", isPublic: offer.Needs.PublicFiles})
	}
}

// markFiles adds a file to a request. Its name is that of a declaration, which a purchase's result publishes.
func (a *publicAudit) markFiles(c *sim.Client, request sim.Object, from source) {
	marker := a.newMarker(from)
	var uploaded struct{ ID string }
	file := sim.File{Field: "file", Name: marker + "声明函.txt", Content: []byte(marker)}
	if r := c.Upload("/attachments", nil, file); r.OK() {
		r.Into(&uploaded)
		files, _ := request["files"].([]string)
		request["files"] = append(slices.Clone(files), uploaded.ID)
	}
}

// casePages are the public addresses that end with the number of a case.
var casePages = []string{"/gs/", "/gys/cg/", urlpath.API + "/public/polls/", urlpath.API + "/public/ocds/"}

// publicLink matches the addresses that a public page leads to.
var publicLink = regexp.MustCompile(`"(/(?:gs|gys|api/v1/public)/[^"?#]+)`)

// search reads the notices of all cases, their public pages, and all that those lead to.
func (a *publicAudit) search(w *sim.World) {
	paths := []string{"/gys", urlpath.API + "/public/ocds"}
	for _, c := range w.Cases {
		for _, prefix := range casePages {
			paths = append(paths, prefix+c.Number)
		}
		for _, n := range c.Notices {
			a.find("a notice of "+c.Number, n.Title+n.Text+n.Signed)
		}
	}

	visitor := w.Stranger("visitor")
	for i := 0; i < len(paths); i++ {
		r := visitor.Get("/" + paths[i])
		if !r.OK() {
			continue
		}

		a.find(paths[i], readText(r.Body))
		for _, link := range publicLink.FindAllSubmatch(r.Body, -1) {
			if path := string(link[1]); !slices.Contains(paths, path) {
				paths = append(paths, path)
			}
		}
	}
}

// readText returns a download as text. Of a Word file it returns all parts.
func readText(body []byte) string {
	parts, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	if err != nil {
		return string(body)
	}

	var text strings.Builder
	for _, f := range parts.File {
		if part, err := f.Open(); err == nil {
			_, _ = io.Copy(&text, part)
		}
	}
	return text.String()
}

func (a *publicAudit) find(where, text string) {
	for marker := range a.sources {
		if strings.Contains(text, marker) {
			a.shown[marker] = where
		}
	}
}

func (a *publicAudit) report() {
	for marker, where := range a.shown {
		from := a.sources[marker]
		if !slices.ContainsFunc(from, func(s source) bool { return s.isPublic }) {
			a.t.Errorf("%v is not declared public, and %s shows it: %s", from, where, marker)
		}
	}
}
