//go:build drill

package papers

import (
	"cmp"
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
)

// A printer prints files to PDF in the folder dir, and returns the pages of each.
type printer func(t *testing.T, dir string, files []*document.File) [][]page

func printWordFiles(t *testing.T, dir string, files []*document.File) [][]page {
	var paths []string
	for _, f := range files {
		paths = append(paths, save(t, dir, f.Title+".docx", f.Word()))
	}
	return printWithLibreOffice(t, dir, paths)
}

func printWithLibreOffice(t *testing.T, dir string, paths []string) (printed [][]page) {
	options := []string{
		"-env:UserInstallation=file://" + t.TempDir(),
		"--headless",
		"--convert-to",
		"pdf",
		"--outdir",
		dir,
	}
	run(t, "soffice", append(options, paths...)...)
	for _, path := range paths {
		printed = append(printed, readPDF(t, strings.TrimSuffix(path, filepath.Ext(path))+".pdf"))
	}
	return printed
}

func printHTML(t *testing.T, dir string, files []*document.File) (printed [][]page) {
	chromium := strings.TrimSpace(string(run(t, "../../tools/scripts/need-chromium")))
	options := []string{
		"--headless",
		"--disable-gpu",
		"--disable-background-networking",
		"--disable-component-update",
		"--no-first-run",
		"--no-pdf-header-footer",
		"--disable-pdf-tagging",
		"--user-data-dir=" + t.TempDir(),
	}

	if os.Geteuid() == 0 {
		options = append(options, "--no-sandbox")
	}

	for _, f := range files {
		path := save(t, dir, f.Title+".html", []byte(f.HTML()))
		pdf := filepath.Join(dir, f.Title+".pdf")
		run(t, chromium, slices.Concat(options, []string{"--print-to-pdf=" + pdf, "file://" + path})...)
		printed = append(printed, readPDF(t, pdf))
	}

	return printed
}

func save(t *testing.T, dir, name string, content []byte) (path string) {
	path = filepath.Join(dir, name)
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return path
}

func run(t *testing.T, program string, args ...string) []byte {
	var complaints strings.Builder
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	require.NoError(t, err, "%s: %s", program, &complaints)
	return out
}

// page is a page as pdftotext describes it.
type page struct {
	Words []box `xml:"word"`
}

// box is a word or a line. Its place is in points from the top left corner of the page.
type box struct {
	Text   string  `xml:",chardata"`
	Left   float64 `xml:"xMin,attr"`
	Right  float64 `xml:"xMax,attr"`
	Top    float64 `xml:"yMin,attr"`
	Bottom float64 `xml:"yMax,attr"`
}

func (b box) middle() float64 { return (b.Top + b.Bottom) / 2 }

func readPDF(t *testing.T, path string) []page {
	var pdf struct {
		Pages []page `xml:"body>doc>page"`
	}
	require.NoError(t, xml.Unmarshal(run(t, "pdftotext", "-bbox", path, "-"), &pdf), path)
	require.NotEmpty(t, pdf.Pages, path)
	return pdf.Pages
}

// linesBetween returns the lines between two heights of the page, from the top down and without spaces.
func (p page) linesBetween(top, bottom float64) (lines []box) {
	const sameLine = 5 // points by which the fonts of one line may differ
	words := slices.DeleteFunc(slices.Clone(p.Words), func(w box) bool {
		return w.middle() < top || w.middle() > bottom
	})
	slices.SortFunc(words, func(a, b box) int { return cmp.Compare(a.middle(), b.middle()) })

	for len(words) > 0 {
		n := 1
		for n < len(words) && words[n].middle()-words[0].middle() < sameLine {
			n++
		}
		slices.SortFunc(words[:n], func(a, b box) int { return cmp.Compare(a.Left, b.Left) })
		line := words[0]
		for _, w := range words[1:n] {
			line.Text += w.Text
		}
		line.Text = strings.Join(strings.Fields(line.Text), "")
		lines = append(lines, line)
		words = words[n:]
	}

	return lines
}
