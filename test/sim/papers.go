package sim

import (
	"archive/zip"
	"bytes"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// awaitedActs maps what a document may wait for to the stage after which that is untrue.
var awaitedActs = map[string]string{
	"响应截止后":    "open",
	"开始评审后":    "report",
	"公告结果后":    "result",
	"续签的预算落实后": "renewal_funding",
}

// paperInterval is the number of a case's steps between two downloads of its documents.
const paperInterval = 100

// SamplePapers has the auditor, or somebody who has had a task, download the documents (文书) of a case. The seed
// decides at which steps. That takes a fifth of a run, so one seed in three leaves it out, as the fixed seeds do.
func (c *Case) SamplePapers() {
	w := c.W
	c.steps++
	if w.Seed%3 == 1 || w.Tape != nil || (w.Seed*37+c.steps)%paperInterval != 0 || len(c.Tasks) == 0 {
		return
	}
	readers := append(w.WhoMayAnswer(c.Tasks[w.Requests%len(c.Tasks)].Holder), w.Auditor)
	c.CheckPapers(readers[w.Requests%len(readers)])
}

// CheckPapers: every document that somebody finds listed is filled completely, or is refused because it waits for an
// act that has not happened. One that only the auditor finds listed is refused.
func (c *Case) CheckPapers(by *Actor) {
	var own, all struct{ Items []documents.DocumentView }
	r := by.Get("/cases/" + c.Number + "/documents")
	if !r.OK() { // he does not see the case
		return
	}

	r.Into(&own)
	c.W.Auditor.Get("/cases/" + c.Number + "/documents").Into(&all)
	for _, d := range own.Items {
		switch r := DownloadPapers(by, d); {
		case d.At.IsZero():
			c.W.Coverage.Reach(PaperAwaited)
			if !r.Says("document.not_yet") || d.WaitsFor == "" || c.hasPassed(awaitedActs[d.WaitsFor]) {
				c.Failf("paper.awaited", "%s waits for %q, and its download → %s", d.Title, d.WaitsFor, r)
			}
		case !r.OK():
			c.Failf("paper.refused", "%s is listed, and its download → %s", d.Title, r)
		default:
			c.W.Coverage.Reach(PaperFilled)
			if text := WordText(r.Body); text == "" || unfilled.MatchString(text) || placeholder.MatchString(text) {
				c.Failf("paper.unfilled", "%s has %q%q: %s",
					d.Title, unfilled.FindString(text), placeholder.FindString(text), text)
			}
		}
	}

	for _, d := range all.Items {
		if d.At.IsZero() ||
			slices.ContainsFunc(own.Items, func(o documents.DocumentView) bool { return o.Kind == d.Kind }) {
			continue
		}
		if r := DownloadPapers(by, d); r.OK() {
			c.Failf("paper.unlisted", "%s is not listed for %s, who can download it", d.Title, by.Role)
		}
	}
}

// DownloadPapers downloads some documents of one case and one kind as one Word file.
func DownloadPapers(by *Actor, papers ...documents.DocumentView) *Response {
	query := url.Values{"case": {papers[0].Case}}
	if papers[0].Kind == "approval" {
		query.Set("filter", "deadlines=true")
	}
	if papers[0].ID != "" {
		query.Set("id", strings.Join(slicex.Map(papers, func(d documents.DocumentView) string { return d.ID }), ","))
	}
	return by.Get("/documents/" + papers[0].Kind + "/docx?" + query.Encode())
}

// hasPassed reports whether the last answer of a stage has led on, in the purchase's present round.
func (c *Case) hasPassed(stage string) (passed bool) {
	for _, e := range EventsOf[procedure.Left](c, procedure.StageLeft) {
		switch e.Value.Stage {
		case "again":
			passed = false
		case stage:
			passed = slices.Contains([]procedure.Answer{
				procedure.Submit, procedure.Accept, procedure.Publish,
			}, e.Value.Answer)
		}
	}
	isAwardVoid := stage == "result" && (c.At("decide") || c.At("result") || c.At("again"))
	return passed && !isAwardVoid
}

var placeholder = regexp.MustCompile(`\{\{.*?\}\}`)

// WordText returns the text of a Word file; empty: it is none.
func WordText(file []byte) string { return stripTags(wordMarkup(file)) }

func stripTags(markup string) string {
	var text strings.Builder
	for markup != "" {
		before, tag, _ := strings.Cut(markup, "<")
		text.WriteString(before)
		_, markup, _ = strings.Cut(tag, ">")
	}
	return strings.TrimSpace(text.String())
}

func wordMarkup(file []byte) string {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return ""
	}
	part, err := archive.Open("word/document.xml")
	if err != nil {
		return ""
	}
	markup, err := io.ReadAll(part)
	if err != nil {
		return ""
	}
	return string(markup)
}
