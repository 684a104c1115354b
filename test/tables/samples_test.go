package tables

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff"
)

// samplesFile has the questions that each sample table raises, and what is imported from it.
const samplesFile = "testdata/samples.json"

var pinNewSamples = flag.Bool("pin", false, "add the sample tables that "+samplesFile+" lacks")

// samplePatterns find the sample tables, from the root of the repository.
var samplePatterns = []string{
	"test/tables/testdata/p[0-9]*",
	"test/tables/testdata/*/*",
	"internal/polls/ballot/testdata/brought/*",
	"internal/lists/testdata/*.xlsx",
	"internal/staff/testdata/*.xlsx",
	"server/admin/testdata/*.xlsx",
}

type readFunc = func(name string, content []byte, answers map[string]string) (result, error)

// sampleReaders choose the importer of a sample by its path. The first that matches counts.
var sampleReaders = []struct {
	path *regexp.Regexp
	read readFunc
}{
	{regexp.MustCompile(`staff`), readStaffOfDistrict},
	{regexp.MustCompile(`/lists/|/list-|-list\.xlsx?$|ordinary/l`), readNextList},
	{regexp.MustCompile(`delegates|household-reps`), importers["delegates"].read},
	{regexp.MustCompile(`voter|ordinary/v`), importers["voters"].read},
	{regexp.MustCompile(`household|ordinary/h`), importers["households"].read},
	{regexp.MustCompile(`residents|ordinary/r`), importers["residents"].read},
	{regexp.MustCompile(`contract`), importers["contract"].read},
	{regexp.MustCompile(``), importers["owners"].read},
}

// sample is a sample table with its importer.
type sample struct {
	file
	path     string
	importer readFunc
}

func loadSamples(t *testing.T) (samples []sample) {
	t.Helper()
	const root = "../../"

	for _, pattern := range samplePatterns {
		paths, err := filepath.Glob(root + pattern)
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)

		for _, path := range paths {
			content, err := os.ReadFile(path)
			require.NoError(t, err)
			samples = append(samples, newSample(strings.TrimPrefix(filepath.ToSlash(path), root), content))
		}
	}

	return samples
}

func newSample(path string, content []byte) sample {
	s := sample{file: file{filepath.Base(path), content}, path: path}
	// These two are rolls, although their names end like those of lists of work.
	kind := strings.NewReplacer("property-list", "owners", "posted-list", "voters").Replace(path)

	for _, r := range sampleReaders {
		if r.path.MatchString(kind) {
			s.importer = r.read
			break
		}
	}

	return s
}

// readStaffOfDistrict reads a staff table for a district that has one street and one community.
func readStaffOfDistrict(name string, content []byte, answers map[string]string) (result, error) {
	known := staff.Known{
		Area:  "/XW/",
		Today: today.String(),
		Users: map[string]record.User{},
		Own:   map[string]bool{},
		Units: map[string]record.Unit{
			"XW": {Code: "XW", Name: "星梧区", Level: procedure.District, Path: "/XW/", District: "XW"},
			"01": {Code: "01", Name: "南屏街道", Level: procedure.Street, Parent: "XW", Path: "/XW/01/", District: "XW"},
			"11": {
				Code:     "11",
				Name:     community,
				Level:    procedure.Community,
				Parent:   "01",
				Path:     "/XW/01/11/",
				District: "XW",
			},
		},
	}
	r, err := staff.Read(context.Background(), name, content, answers, known)

	got := result{Summary: r.Summary}
	for _, u := range r.Units {
		got.entries = append(got.entries, fmt.Sprintln(u.Code, u.Name, u.Parent))
	}
	for _, u := range r.Users {
		got.subjects = append(got.subjects, u.Name)
		got.entries = append(got.entries, fmt.Sprintln(u.ID, u.Name))
	}
	for _, p := range r.Posts {
		got.entries = append(got.entries, fmt.Sprintln(p.User, p.Unit, p.Role, p.RoleName, p.From, p.To))
	}
	got.total = fmt.Sprintf("%d units, %d accounts, %d posts", len(r.Units), len(r.Users), len(r.Posts))

	return got, err
}

// readNextList reads a list of work for a district whose list has one item of each kind.
func readNextList(name string, content []byte, answers map[string]string) (result, error) {
	current := []procedure.ListItem{
		{No: "901", Kind: "duty", Title: "居务公开"},
		{No: "902", Kind: "assist", Title: "防汛巡查"},
		{No: "903", Kind: "negative", Title: "街面执法"},
	}
	r, err := lists.Read(context.Background(), name, content, current, answers)

	got := result{Summary: r.Summary}
	counts := map[string]int{}
	for _, item := range r.OwnItems() {
		counts[item.Kind]++
		got.subjects = append(got.subjects, item.Title)
		got.entries = append(got.entries, fmt.Sprintln(item.No, item.Kind, item.Title, item.Department, item.Basis))
	}
	got.total = fmt.Sprintf("%d duty, %d assist, %d negative", counts["duty"], counts["assist"], counts["negative"])

	return got, err
}

// answerAll reads the sample again and again, and answers each open question with keep or else its first choice. It
// returns the last reading, and the questions that it has answered.
func (s sample) answerAll() (got result, asked []spreadsheet.Question, err error) {
	answers := map[string]string{}
	for {
		if got, err = s.importer(s.name, s.content, answers); err != nil {
			return got, asked, err
		}

		open := slicex.Filter(got.Questions, spreadsheet.Question.NeedsAnswer)
		if len(open) == 0 {
			return got, asked, nil
		}
		for _, q := range open {
			answers[q.ID] = q.Choices[0].Value
			if offers(q, "keep") {
				answers[q.ID] = "keep"
			}
		}
		asked = append(asked, open...)
	}
}

// describe lists the sample's questions and assumptions with their IDs and choices, and the result.
func (s sample) describe() (lines []string) {
	got, asked, err := s.answerAll()
	if err != nil {
		return []string{"is refused: " + procedure.AsError(err).Code}
	}

	for _, q := range slices.Concat(got.Questions, got.Assumed) {
		verb := "assumes " + q.Answer
		if slices.ContainsFunc(asked, func(o spreadsheet.Question) bool { return o.ID == q.ID }) {
			verb = "asks"
		}
		values := slicex.Map(q.Choices, func(c spreadsheet.Choice) string { return c.Value })
		lines = append(lines, fmt.Sprintf("%s %s %s: %s", q.ID, q.Column, verb, strings.Join(values, " | ")))
	}
	slices.Sort(lines)

	digest := sha256.Sum256([]byte(strings.Join(got.entries, "\n")))
	return append(lines,
		fmt.Sprintf("gives %s; %d bad, %d left out; %x", got.total, got.BadRows, got.LeftRows, digest[:4]))
}

// Scripts answer a question by its ID and the value of a choice, so these must stay.
func TestTheSamplesKeepTheirQuestionsAndResults(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile(samplesFile)
	require.NoError(t, err)
	var pinned map[string][]string
	require.NoError(t, json.Unmarshal(content, &pinned))

	samples := loadSamples(t)
	for _, s := range samples {
		if *pinNewSamples && pinned[s.path] == nil {
			pinned[s.path] = s.describe()
			continue
		}
		t.Run(s.path, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, pinned[s.path], s.describe())
		})
	}
	require.Len(t, pinned, len(samples), "a pinned sample has gone")

	if *pinNewSamples {
		content, err = json.MarshalIndent(pinned, "", " ")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(samplesFile, append(content, '\n'), 0o644))
	}
}
